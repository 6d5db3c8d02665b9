# Each job writes what it sees to a volume, and `report` prints all of it.
x-probe: &probe
  image: debian:bookworm-slim
  volumes: ["./files:/files:ro", "seen:/var/tmp"]
  entrypoint: [sh, /files/probe.sh]
x-done: &done {condition: service_completed_successfully}

services:
  plain:
    <<: *probe
    command: plain
    hostname: box.example.test
  user:
    <<: *probe
    command: user
    user: "7:mail"
    group_add: [staff, "4242"]
    hostname: box
    domainname: example.test
    working_dir: /new/folder
    environment: [EMPTY=, HOME=/own]
    extra_hosts: ["machine:host-gateway", "fixed:127.0.0.7"]
    ulimits: {nofile: {soft: 40, hard: 16384}, core: 1024, nproc: 5000}
    stdin_open: true
    init: true
  terminal:
    <<: *probe
    command: terminal
    hostname: box
    user: nobody
    tty: true
  mounts:
    <<: *probe
    command: mounts
    hostname: box
    read_only: true
    tmpfs: [/m/new, /var/log, "/m/own:uid=5,gid=6,mode=710"]
    secrets: [{source: phrase, target: /m/phrase}]
    volumes:
      - ./files:/files:ro
      - seen:/var/tmp
      - ram:/m/ram
      - /var/mail
      - ./files/note:/m/note:ro
      - /dev/urandom:/dev/random
      - {type: tmpfs, target: /m/long}
  report:
    <<: *probe
    entrypoint: [sh, -c]
    command: ["grep -r ^ /var/tmp | sort; exec perl /files/store.pl 8080"]
    depends_on: {plain: *done, user: *done, terminal: *done, mounts: *done}

volumes:
  seen:
  ram: {driver_opts: {type: tmpfs, device: tmpfs}}
networks:
  default: {ipam: {config: [{subnet: 172.29.78.0/24}]}}
secrets:
  phrase: {file: ./target.yml}
