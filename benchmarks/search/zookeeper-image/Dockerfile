# ZooKeeper 3.9.3 on Debian's JDK 17. In this folder:
#   mvn dependency:copy-dependencies && docker build -t ordeal/zookeeper-walk .
FROM debian:bookworm-slim
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends openjdk-17-jre-headless && rm -rf /var/lib/apt/lists/*
RUN useradd zookeeper && install -d -o zookeeper /data
COPY target/dependency /zk
COPY start /
USER zookeeper
VOLUME /data
CMD ["sh", "/start"]
