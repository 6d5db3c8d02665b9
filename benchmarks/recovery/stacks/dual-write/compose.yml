# The bug is from https://github.com/pipeshub-ai/pipeshub-ai/issues/3421
services:
  db:
    extends: {file: ../../services.yml, service: postgres-with-schema}
    volumes: [".:/current/stack:ro", "db:/data"]
  broker:
    extends: {file: ../../services.yml, service: current}
    command: redis-server --protected-mode no --dir /data --appendonly yes --appendfsync always
    volumes: [".:/current/stack:ro", "broker:/data"]
  access:
    extends: {file: ../../services.yml, service: current}
    command: node access.js
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}, broker: {condition: service_started}}
  api:
    extends: {file: ../../services.yml, service: current-entry}
    command: node api.js
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}, broker: {condition: service_started}}
volumes: {db: {}, broker: {}}
