# The command line in a container. .ci/image builds it, after `mvn package`.
FROM debian:trixie-slim

# As in target-node/Dockerfile, so that both images share this layer.
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless iptables iproute2 curl \
    && rm -rf /var/lib/apt/lists/*

COPY target/ordeal.jar /opt/ordeal/ordeal.jar

# Without it, verdicts show question marks for arrows.
ENV LANG=C.UTF-8

# Where users mount the directory with their histories.
WORKDIR /work
ENTRYPOINT ["java", "-Dordeal.launcher=docker run --rm --user \"$(id -u)\" -v \"$PWD:/work\" ordeal", \
    "-jar", "/opt/ordeal/ordeal.jar"]
