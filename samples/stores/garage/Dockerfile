# First: micromamba create -y -p samples/stores/garage/target/env -c conda-forge garage
FROM debian:bookworm-slim
COPY target/env /usr/local
