# The bug is from https://github.com/auth0/nextjs-auth0/pull/2616
services:
  redis:
    extends: {file: ../../services.yml, service: redis}
  api:
    extends: {file: ../../services.yml, service: entry}
    command: node api.js
    volumes: [".:/stack:ro"]
    depends_on: {redis: {condition: service_healthy}}
