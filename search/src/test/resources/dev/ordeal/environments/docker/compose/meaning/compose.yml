# The job `check` fails unless each key means what it means to Docker, and then `store` never starts.
x-server: &server
  image: debian:bookworm-slim
  volumes: ["./files:/files:ro"]
  init: true

services:
  store:
    <<: *server
    command: perl /files/store.pl 8080
    depends_on: {check: {condition: service_completed_successfully}}
  watcher:
    <<: *server
    command: perl /files/store.pl 9090
    deploy: {replicas: 2}
    networks: {default: {aliases: [guard]}}
  hidden:
    <<: *server
    command: sleep infinity
    volumes: ["shared:/shared"]
    healthcheck: {test: "test -s /shared/flaky", interval: 200ms, retries: 200}
    networks: {back: {ipv4_address: 172.29.77.9}}
  # It gets going at its third start, and makes `hidden` healthy a second later.
  flaky:
    <<: *server
    hostname: moody
    restart: on-failure
    tmpfs: [/scratch]
    volumes: ["shared:/shared"]
    command: >-
      sh -c 'echo x >>/starts; echo x >>/scratch/starts; [ $$(wc -l </starts) = 3 ] || exit 1;
      sleep 1; echo $$(hostname) $$(wc -l </scratch/starts) >/shared/flaky; exec sleep infinity'
    networks: [default, back]
  writer:
    <<: *server
    entrypoint: [sh, -ec]
    command: ["getent hosts hidden >/shared/hidden; echo changed >/files/note"]
    volumes: ["shared:/shared", "./files:/files"]
    networks: [back]
    depends_on: [hidden]
  check:
    <<: *server
    command: sh -eux /files/check.sh "two words"
    user: nobody
    working_dir: /srv
    read_only: true
    environment: {PRICE: "$$5"}
    extra_hosts: ["fixed:127.0.0.7"]
    secrets: [phrase]
    volumes: ["shared:/shared:ro", "./files:/files:ro"]
    depends_on:
      hidden: {condition: service_healthy}
      writer: {condition: service_completed_successfully}
      watcher: {condition: service_started}

volumes:
  shared:
networks:
  # Internal, so that Docker asks no other name server.
  default: {internal: true}
  back: {internal: true, ipam: {config: [{subnet: 172.29.77.0/24}]}}
secrets:
  phrase: {file: ./target.yml}
