services:
  web:
    image: ordeal/both-ways:ttl${TTL:-1}
    build: {context: ., network: host, args: {TTL: "${TTL:-1}"}}
    command: java -Xmx32m -XX:+ExitOnOutOfMemoryError -Dbatch=${BATCH:-0} -cp /app Web
