# The bug is from https://github.com/scality/cloudserver/issues/550
services:
  api:
    extends: {file: ../../services.yml, service: service}
    command: node api.js
    volumes: [".:/stack:ro"]
    deploy: {replicas: 2}
  web:
    extends: {file: ../../services.yml, service: entry}
    command: nginx -c /stack/nginx.conf
    stop_signal: SIGQUIT
    volumes: [".:/stack:ro"]
    depends_on: [api]
