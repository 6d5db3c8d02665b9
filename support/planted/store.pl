# Stores values over HTTP. With the argument "planted", each start forgets them.
use IO::Socket::INET;
my ($variant, $folder, $port) = @ARGV;
mkdir $folder;
unlink glob "$folder/*" if $variant eq 'planted';
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => $port, Listen => 64, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  # A client that vanishes must not keep the only worker waiting.
  setsockopt($client, SOL_SOCKET, SO_RCVTIMEO, pack 'l!l!', 5, 0);
  my ($method, $key) = <$client> =~ m{^(\w+) /(\S+)} or next;
  my ($length, $value) = (0, '');
  while (<$client> =~ /^(\S+): (\S*)/) { $length = $2 if lc $1 eq 'content-length' }
  if ($method eq 'PUT') {
    read($client, $value, $length) == $length or next;
    unlink "$folder/.new";
    symlink $value, "$folder/.new";
    rename "$folder/.new", "$folder/$key";
  }
  $value = readlink "$folder/$key";
  printf $client "HTTP/1.1 %d OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s",
    defined $value ? 200 : 404, length $value, $value;
}
