# The bug is from https://github.com/logstash-plugins/logstash-input-rabbitmq/pull/57
services:
  mq:
    extends: {file: ../../services.yml, service: service}
    command: /usr/lib/rabbitmq/bin/rabbitmq-server
    hostname: mq
    user: rabbitmq
    environment:
      HOME: "/var/lib/rabbitmq"
      RABBITMQ_CONFIG_FILE: "/stack/rabbitmq.conf"
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "+sbwt none +sbwtdcpu none +sbwtdio none"
    volumes: [".:/stack:ro"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: ruby app.rb
    volumes: [".:/stack:ro"]
    depends_on: [mq]
