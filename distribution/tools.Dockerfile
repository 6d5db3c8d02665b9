# Linux, JDK 25 and Maven, to build and run Ordeal on a machine that lacks them. See docs/start/install.md.
FROM debian:trixie-slim

RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jdk-headless maven \
    && rm -rf /var/lib/apt/lists/*

# Maven's downloads stay in the mounted source tree, where any user can write.
ENV HOME=/work/target/home LANG=C.UTF-8
# For root, Java takes the home folder from this file.
RUN sed -i "s|:/root:|:$HOME:|" /etc/passwd
WORKDIR /work
