# What the stacks extend. With FIXED=1, each stack is its twin, in which the bug is fixed.
services:
  service:
    image: ordeal/benchmark-stacks
    init: true
    restart: unless-stopped
    working_dir: /stack
    environment: {FIXED: "${FIXED:-}"}
  entry:
    extends: {service: service}
    ports: ["127.0.0.1:${PORT:-8070}:8000"]
  postgres:
    image: ordeal/benchmark-stacks
    command: /usr/lib/postgresql/15/bin/postgres -c config_file=/etc/postgresql/15/main/postgresql.conf
    restart: unless-stopped
    user: postgres
    stop_signal: SIGINT
    healthcheck: {test: [CMD, pg_isready], interval: 2s, retries: 40}
  mariadb:
    image: ordeal/benchmark-stacks
    command:
      - sh
      - -c
      - >-
        mkdir -p /run/mysqld && chown mysql /run/mysqld &&
        echo 'create database if not exists app;' >/run/mysqld/init.sql &&
        exec mariadbd --user=mysql --bind-address=0.0.0.0 --skip-grant-tables --skip-name-resolve
        --init-file=/run/mysqld/init.sql
    restart: unless-stopped
    healthcheck: {test: [CMD, mariadb-admin, ping], interval: 2s, retries: 40}
  redis:
    image: ordeal/benchmark-stacks
    command: redis-server --protected-mode no
    restart: unless-stopped
    healthcheck: {test: [CMD, redis-cli, ping], interval: 2s, retries: 40}
  # Node.js finds the current libraries before the old ones, because it looks upward from the stack's folder.
  current:
    extends: {service: service}
    working_dir: /current/stack
    environment: {PATH: "/current/bin:/current/jre/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
    # The name of a stopped service is unknown at once, whatever name server the machine has.
    dns: [127.0.0.1]
  current-entry:
    extends: {service: current}
    ports: ["127.0.0.1:${PORT:-8070}:8000"]
  postgres-with-schema:
    extends: {service: current}
    command: sh /current/postgres.sh
    stop_signal: SIGINT
    healthcheck:
      test: [CMD, /usr/lib/postgresql/15/bin/pg_isready, -h, 127.0.0.1, -U, postgres]
      interval: 2s
      retries: 60
