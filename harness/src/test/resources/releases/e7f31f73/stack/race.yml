services:
  store:
    image: debian:bookworm-slim
    init: true
    command: [perl, /store.pl, correct, /data, "8080"]
    volumes: ["./store.pl:/store.pl:ro", "/data"]
  front:
    image: debian:bookworm-slim
    init: true
    restart: unless-stopped
    command: [perl, /race.pl, planted]
    volumes: ["./race.pl:/race.pl:ro"]
    ports: ["8000"]
    depends_on: [store]
