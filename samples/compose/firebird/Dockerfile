FROM debian:bookworm-slim

RUN printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d \
    && chmod +x /usr/sbin/policy-rc.d \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends firebird3.0-server \
    && rm -rf /var/lib/apt/lists/* \
    && sed -i '/^RemoteBindAddress/d' /etc/firebird/3.0/firebird.conf \
    && echo "CREATE DATABASE '/var/lib/firebird/store.fdb'; CREATE OR ALTER USER sysdba PASSWORD 'sample';" \
       | isql-fb -bail -user sysdba

CMD ["/usr/sbin/firebird"]
