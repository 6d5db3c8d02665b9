# The api never connects again once the hub has dropped it for a late heartbeat.
services:
  hub:
    image: debian:bookworm-slim
    command:
      - perl
      - -MIO::Socket::INET
      - -e
      - |
        $$server = IO::Socket::INET->new(LocalPort => 7000, Listen => 8, ReuseAddr => 1);
        while ($$api = $$server->accept) {
          $$last = time;
          while (<$$api>) { last if time - $$last > 20; $$last = time; print $$api "alive\n" }
          close $$api;
        }
  api:
    image: debian:bookworm-slim
    command:
      - perl
      - -MIO::Socket::INET
      - -MIO::Select
      - -e
      - |
        $$SIG{PIPE} = "IGNORE";
        sleep 1 until $$hub = IO::Socket::INET->new("hub:7000");
        $$server = IO::Socket::INET->new(LocalPort => 8000, Listen => 64, ReuseAddr => 1);
        while (1) {
          $$isAsked = IO::Select->new($$server)->can_read(5);
          print $$hub "beat\n";
          $$answer = <$$hub>;
          print { $$server->accept } $$answer // "no hub\n" if $$isAsked;
        }
  tests:
    image: debian:bookworm-slim
    command: [bash, -c, "timeout 5 grep alive </dev/tcp/api/8000"]
