# Holds the network of one node: cuts and impairs its incoming packets, and measures the effect.
FROM debian:bookworm-slim
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends iptables iproute2 \
 && rm -rf /var/lib/apt/lists/*
COPY network.pl /usr/local/bin/ordeal-network
COPY calls.pl /usr/local/bin/ordeal-calls
COPY CallNames.pm /etc/perl/CallNames.pm
COPY egress.pl /usr/local/bin/ordeal-egress
RUN chmod 755 /usr/local/bin/ordeal-*
