FROM debian:bookworm-slim
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
    gunicorn uwsgi-core uwsgi-plugin-python3 celery python3-redis redis-server puma php-fpm apache2 nginx supervisor \
    procps gcc libc6-dev
WORKDIR /srv
COPY . .
RUN mkdir -p /run/php && gcc -shared -fPIC -o /starts.so starts.c
