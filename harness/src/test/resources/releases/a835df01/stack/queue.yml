services:
  api: &service
    image: debian:bookworm-slim
    command: sleep infinity
    init: true
    restart: always
    volumes: ["queue:/queue", "./worker.pl:/worker.pl:ro"]
  worker:
    <<: *service
    command: [perl, /worker.pl, planted]
volumes: {queue: {}}
