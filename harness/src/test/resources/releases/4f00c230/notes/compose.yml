services:
  store:
    image: debian:bookworm-slim
    command: [perl, /store.pl, planted, /data, "8080"]
    volumes: ["./store.pl:/store.pl:ro"]
  tests:
    image: debian:bookworm-slim
    command: [/opt/antithesis/test/v1/notes/helper_setup]
    volumes: ["./tests:/opt/antithesis/test/v1/notes:ro"]
