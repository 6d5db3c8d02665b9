services:
  tests:
    image: debian:bookworm-slim
    command: [sh, -c, "[ -e /written ] || { /tests/first_write && touch /written; } && /tests/parallel_driver_read"]
    volumes: ["./tests:/tests:ro"]
