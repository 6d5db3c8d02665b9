# One node of the cluster. Build in this directory, after `mvn package`: the context needs target/target-node.jar.
# The configuration is mounted or copied to /etc/ordeal/node.json; a relative dataDirectory is below /var/lib/ordeal.
FROM debian:trixie-slim

# iptables and iproute2 are for the nemesis, curl is for people.
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless iptables iproute2 curl \
    && rm -rf /var/lib/apt/lists/*

COPY target/target-node.jar /opt/ordeal/target-node.jar

RUN mkdir -p /etc/ordeal /var/lib/ordeal
WORKDIR /var/lib/ordeal

# Small and quick to start: many nodes share one machine.
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-Xms32m", "-Xmx256m", "-Xmn8m", "-XX:TieredStopAtLevel=1", "-Xshare:auto", \
    "-jar", "/opt/ordeal/target-node.jar", "--config", "/etc/ordeal/node.json"]
