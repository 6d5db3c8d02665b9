# The bug is from https://github.com/balena-os/balena-supervisor/issues/598
services:
  db:
    extends: {file: ../../services.yml, service: mariadb}
    volumes: ["db:/var/lib/mysql"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: node api.js
    volumes: [".:/stack:ro"]
    depends_on: {db: {condition: service_healthy}}
volumes: {db: {}}
