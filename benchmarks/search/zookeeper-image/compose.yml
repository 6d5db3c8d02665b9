services:
  n1: {image: ordeal/zookeeper-walk, restart: always, environment: [ID=1]}
  n2: {image: ordeal/zookeeper-walk, restart: always, environment: [ID=2]}
  n3: {image: ordeal/zookeeper-walk, restart: always, environment: [ID=3]}
