# The bug is from https://github.com/Azure/azure-sdk-for-python/issues/14285
services:
  auth:
    extends: {file: ../../services.yml, service: service}
    command: node cloud.js
    environment:
      TTL: "3600"
    volumes: [".:/stack:ro"]
  cloud:
    extends: {file: ../../services.yml, service: service}
    command: node cloud.js
    volumes: [".:/stack:ro"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: gunicorn -b 0.0.0.0:8000 --threads 4 app:app
    volumes: [".:/stack:ro"]
    depends_on: [auth, cloud]
  tests:
    image: ordeal/benchmark-stacks
    command: sh -c 'curl -fsS -m 10 http://api:8000/machines | grep -q vm1'
    depends_on: [api]
