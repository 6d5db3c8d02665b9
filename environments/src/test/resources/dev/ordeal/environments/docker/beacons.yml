# Three beacons without a shell in two networks, and a service that is not a node.
x-beacon: &beacon
  build: {context: ., dockerfile: beacons.Dockerfile}
  restart: always
  networks: [front, back]
  # Looks the peers up at the first start only, so they must keep their addresses.
  entrypoint:
    - perl
    - -MSocket
    - -e
    - |
      if (!-e '/conf') {
        my $$text = "node $$ARGV[0]\nbind 0.0.0.0\nclient 7000\nbeat 7001\n";
        for my $$peer (grep { $$_ ne $$ARGV[0] } qw(n1 n2 n3)) {
          my $$address;
          select undef, undef, undef, 0.1 until $$address = inet_aton($$peer);
          $$text .= "peer $$peer " . inet_ntoa($$address) . "\n";
        }
        open my $$out, '>', '/conf' or die;
        print $$out $$text;
        close $$out;
      }
      exec 'perl', '/beacon.pl', '/conf', '/data';

services:
  n1: {<<: *beacon, command: [n1]}
  n2: {<<: *beacon, command: [n2]}
  n3: {<<: *beacon, command: [n3]}
  other:
    image: debian:bookworm-slim
    command: [sleep, infinity]
    networks: [back]

networks:
  front:
  back:
