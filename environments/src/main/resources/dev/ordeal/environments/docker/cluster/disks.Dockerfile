# Holds the disks of a trial's nodes, and makes them fail.
FROM debian:bookworm-slim
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends e2fsprogs mount \
 && rm -rf /var/lib/apt/lists/*
COPY disks.pl /usr/local/bin/ordeal-disks
RUN chmod 755 /usr/local/bin/ordeal-disks
