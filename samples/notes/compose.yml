# A web service that keeps notes in a store. test.sh tests it from your own machine.
x-service: &service
  image: debian:bookworm-slim
  init: true
  restart: unless-stopped
services:
  store:
    <<: *service
    command: perl /store.pl
    volumes: ["./store.pl:/store.pl:ro", "notes:/data"]
  web:
    <<: *service
    command: perl /web.pl
    volumes: ["./web.pl:/web.pl:ro"]
    ports: ["127.0.0.1:8070:8000"]
    depends_on: [store]
volumes: {notes: {}}
