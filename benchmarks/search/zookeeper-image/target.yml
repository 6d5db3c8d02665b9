built-in: zookeeper
node:
  image: ordeal/zookeeper-walk
  command: [env, "ID=${number}", sh, /start]
  peer-ports: [2888, 3888]
