services:
  web:
    restart: always
    healthcheck: {test: "[ ! -e /dev/shm/broken ] || kill 1", interval: 3s}
