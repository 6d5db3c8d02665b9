services:
  store:
    image: debian:bookworm-slim
    command: [perl, /store.pl, "${VARIANT}", /data, "8080"]
    volumes: ["./store.pl:/store.pl:ro"]
