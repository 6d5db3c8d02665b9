# The bug is from https://github.com/securo-finance/securo/issues/298
services:
  api:
    extends: {file: ../../services.yml, service: service}
    command: node api.js
    volumes: [".:/stack:ro"]
  web:
    extends: {file: ../../services.yml, service: entry}
    command: [sh, -c, 'exec nginx -c /stack/nginx$${FIXED:+-fixed}.conf']
    stop_signal: SIGQUIT
    volumes: [".:/stack:ro"]
    depends_on: [api]
