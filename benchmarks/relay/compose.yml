# A server for the script beside this file: it answers a line with as many bytes as that line says.
services:
  web:
    image: debian:bookworm-slim
    init: true
    ports: ["8000"]
    command:
      - perl
      - -MIO::Socket::INET
      - -e
      - |
        $$server = IO::Socket::INET->new(LocalPort => 8000, Listen => 99, ReuseAddr => 1);
        while ($$client = $$server->accept) {
          for ($$left = <$$client>; $$left > 0; $$left -= 65536) { print $$client 'x' x ($$left < 65536 ? $$left : 65536) }
          close $$client;
        }
