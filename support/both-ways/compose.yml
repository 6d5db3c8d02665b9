x-service: &service
  image: debian:bookworm-slim
  init: true
  volumes: ["./service.pl:/service.pl:ro"]
services:
  db:
    <<: *service
    command: perl /service.pl
  web:
    <<: *service
    command: perl /service.pl ${WEB:-}
    depends_on: [db]
  tests:
    <<: *service
    command: timeout 3 bash -c 'for to in db web; do read -r </dev/tcp/$$to/80 && [ $$REPLY = ok ] || ! echo "$$to fails" || exit; done'
    depends_on: [web]
networks: {default: {internal: true}}
