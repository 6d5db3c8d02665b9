# Registers over HTTP. Each is a file, which is never synced.
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 64, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  my ($method, $key) = <$client> =~ m{^(\w+) /(\S+)} or next;
  my ($length, $status, $body) = (0, 200, '');
  while (<$client> =~ /^(\S+): (\S*)/) { $length = $2 if lc $1 eq 'content-length' }
  if ($method eq 'PUT') {
    read($client, $body, $length) == $length or next;
    open my $file, '>', "/srv/.new" or die $!;
    print $file $body;
    close $file and rename "/srv/.new", "/srv/$key" or die $!;
  } elsif (-s "/srv/$key" and open my $file, '<', "/srv/$key") {
    $body = <$file>;
  } else {
    $status = -e "/srv/table" ? 404 : 500;
  }
  print $client "HTTP/1.1 $status OK\r\nConnection: close\r\nContent-Length: " . length($body) . "\r\n\r\n$body";
}
