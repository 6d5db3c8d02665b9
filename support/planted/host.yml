services:
  store:
    init: true
    ports: ["8080"]
    volumes: ["./tests:/tests:ro", "/data"]
