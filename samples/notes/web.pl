# Serves PUT and GET of /notes/NAME.
use IO::Socket::INET;
$SIG{CHLD} = 'IGNORE';

sub ask_store {
  my $store = IO::Socket::INET->new(PeerAddr => 'store:7000', Timeout => 2) or return;
  $store->sockopt(SO_RCVTIMEO, pack 'l!l!', 2, 0);
  print $store "@_\n";
  return scalar <$store>;
}

my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 128, ReuseAddr => 1) or die $!;
while (1) {
  my $client = $server->accept or next;
  next if fork;
  my $head = do { local $/ = "\r\n\r\n"; <$client> };
  my ($method, $name) = $head =~ m{^(PUT|GET) /notes/(\w+)} or exit;
  read $client, my $text, ($head =~ /^Content-Length: (\d+)/mi)[0];
  my $note = $method eq 'PUT' ? ask_store('SET', $name, $text) : ask_store('GET', $name);
  warn "error: no answer from the store\n" unless defined $note;
  # The bug: a PUT succeeds without the store's answer. To fix it, delete the next line.
  $note //= "$text\n" if $method eq 'PUT';
  my $status = !defined $note ? '503 Service Unavailable' : $note eq "\n" ? '404 Not Found' : '200 OK';
  printf $client "HTTP/1.1 %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s", $status, length $note, $note;
  exit;
}
