FROM debian:bookworm-slim
COPY beacon.pl /beacon.pl
RUN mkdir /data && rm /bin/sh /bin/dash /bin/bash
