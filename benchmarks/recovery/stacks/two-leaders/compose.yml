# The bug is from https://github.com/wso2/product-integrator-mi/issues/3155
services:
  db:
    extends: {file: ../../services.yml, service: postgres-with-schema}
    volumes: [".:/current/stack:ro", "db:/data"]
  scheduler:
    extends: {file: ../../services.yml, service: current}
    command: >-
      java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
      -cp /current/java/*:/current/classes/two-leaders Scheduler
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}}
    deploy: {replicas: 2}
  api:
    extends: {file: ../../services.yml, service: current-entry}
    command: >-
      java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
      -cp /current/java/*:/current/classes/two-leaders Api
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}}
volumes: {db: {}}
