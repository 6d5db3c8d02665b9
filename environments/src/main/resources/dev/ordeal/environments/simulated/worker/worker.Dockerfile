# Runs the simulator's JVM for a machine without Linux or JDK 25.
FROM debian:trixie-slim
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends openjdk-25-jdk-headless socat \
 && rm -rf /var/lib/apt/lists/*
# A new volume gets the permissions of its mount point, and the container runs as the user.
RUN install -d -m 1777 /var/ordeal/images /var/ordeal/tmp
ENV LANG=C.UTF-8
