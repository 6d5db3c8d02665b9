# The bug is from https://github.com/rabbitmq/rabbitmq-server/issues/1020
services:
  mq:
    extends: {file: ../../services.yml, service: current}
    command: /usr/lib/rabbitmq/bin/rabbitmq-server
    hostname: mq
    user: rabbitmq
    environment:
      HOME: "/var/lib/rabbitmq"
      RABBITMQ_CONFIG_FILE: "/current/stack/rabbitmq.conf"
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "+sbwt none +sbwtdcpu none +sbwtdio none"
    volumes: [".:/current/stack:ro", "mq:/var/lib/rabbitmq"]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/5672"], interval: 2s, retries: 90}
  crm:
    extends: {file: ../../services.yml, service: current}
    command: node crm.js
    volumes: [".:/current/stack:ro", "crm:/data"]
  worker:
    extends: {file: ../../services.yml, service: current}
    command: ruby worker.rb
    volumes: [".:/current/stack:ro"]
    depends_on: {mq: {condition: service_healthy}, crm: {condition: service_started}}
  api:
    extends: {file: ../../services.yml, service: current-entry}
    command: ruby api.rb
    volumes: [".:/current/stack:ro"]
    depends_on: {mq: {condition: service_healthy}, crm: {condition: service_started}}
volumes: {mq: {}, crm: {}}
