# Holds the clocks of a trial's nodes, and sets them wrong.
FROM debian:bookworm-slim AS build
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends gcc \
 && rm -rf /var/lib/apt/lists/*
COPY clock.c /
# Before glibc 2.34, dlsym is in a library that not all programs load. Later ones and musl accept its name, too.
RUN gcc -shared -fPIC -O2 -nostdlib -Wl,--no-as-needed -o /clock.so /clock.c -l:libdl.so.2

FROM debian:bookworm-slim
COPY --from=build /clock.so /clocks/clock.so
COPY clock.pl /usr/local/bin/ordeal-clocks
RUN chmod 755 /usr/local/bin/ordeal-clocks
