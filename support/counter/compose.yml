# A web service that asks a counter, and a smoke test: docker compose run --rm tests
x-service: &service
  image: debian:bookworm-slim
  volumes: ["./app:/app:ro"]
services:
  counter:
    <<: *service
    command: perl /app/counter.pl
    restart: unless-stopped
  web:
    <<: *service
    command: perl /app/web.pl
    restart: unless-stopped
    depends_on: [counter]
  tests:
    <<: *service
    command: bash /app/smoke.sh
    depends_on: [web]
