# The bug is from https://github.com/dust-tt/dust/pull/31576
services:
  db:
    extends: {file: ../../services.yml, service: postgres}
    volumes: ["db:/var/lib/postgresql"]
  redis:
    extends: {file: ../../services.yml, service: redis}
  api:
    extends: {file: ../../services.yml, service: entry}
    command: node api.js
    volumes: [".:/stack:ro"]
    depends_on: {db: {condition: service_healthy}, redis: {condition: service_healthy}}
volumes: {db: {}}
