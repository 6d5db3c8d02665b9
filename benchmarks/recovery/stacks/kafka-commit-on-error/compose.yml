# The bug is from https://github.com/getlago/lago/pull/499
services:
  db:
    extends: {file: ../../services.yml, service: postgres-with-schema}
    volumes: [".:/current/stack:ro", "db:/data"]
  kafka:
    extends: {file: ../../services.yml, service: current}
    command: sh kafka.sh
    volumes: [".:/current/stack:ro", "kafka:/data"]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/9092"], interval: 2s, retries: 90}
  worker:
    extends: {file: ../../services.yml, service: current}
    command: >-
      java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
      -cp /current/java/*:/current/classes/kafka-commit-on-error Worker
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}, kafka: {condition: service_healthy}}
  api:
    extends: {file: ../../services.yml, service: current-entry}
    command: >-
      java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
      -cp /current/java/*:/current/classes/kafka-commit-on-error Api
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}, kafka: {condition: service_healthy}}
volumes: {db: {}, kafka: {}}
