services:
  tests:
    image: debian:bookworm-slim
    command: [/opt/antithesis/test/v1/notes/helper_setup]
    volumes: ["./tests:/opt/antithesis/test/v1/notes:ro"]
