# Debian's PostgreSQL, so that no registry is needed.
FROM debian:bookworm-slim
RUN mkdir /etc/postgresql-common \
    && apt-get update \
    && apt-get install -y --no-install-recommends postgresql-common \
    && echo 'create_main_cluster = false' >>/etc/postgresql-common/createcluster.conf \
    && apt-get install -y --no-install-recommends postgresql-15 \
    && rm -rf /var/lib/apt/lists/*
ENV PATH=$PATH:/usr/lib/postgresql/15/bin PGDATA=/var/lib/postgresql/data LANG=C.UTF-8
COPY start /
USER postgres
ENTRYPOINT ["bash", "/start"]
