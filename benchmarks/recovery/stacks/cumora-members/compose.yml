# The bug is from https://github.com/yetone/cumora/pull/115
services:
  db:
    extends: {file: ../../services.yml, service: postgres}
    volumes: ["db:/var/lib/postgresql"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: node api.js
    volumes: [".:/stack:ro"]
    depends_on: {db: {condition: service_healthy}}
volumes: {db: {}}
