# The bug is from https://github.com/redis/ioredis/issues/1314
services:
  redis1:
    extends: {file: ../../services.yml, service: redis}
  redis2:
    extends: {file: ../../services.yml, service: service}
    command: sh /stack/replica.sh
    volumes: [".:/stack:ro"]
    depends_on: [redis1]
  sentinel:
    extends: {file: ../../services.yml, service: service}
    command: sh /stack/sentinel.sh
    volumes: [".:/stack:ro"]
    depends_on: [redis1, redis2]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: node api.js
    volumes: [".:/stack:ro"]
    depends_on: [sentinel]
