x-service: &service
  image: debian:bookworm-slim
  init: true
  # Docker asks the host's name server for a stopped service, and that may never answer.
  environment: {RES_OPTIONS: "timeout:1 attempts:1"}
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
