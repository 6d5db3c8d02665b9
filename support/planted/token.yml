services:
  api:
    image: debian:bookworm-slim
    command: [perl, /token.pl, "${VARIANT}"]
    volumes: ["./token.pl:/token.pl:ro"]
  tests:
    image: debian:bookworm-slim
    command: [bash, -c, "grep served </dev/tcp/api/8000"]
