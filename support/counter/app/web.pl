# Greets visitors with a number from the counter. The bug: it keeps a connection that has broken.
use IO::Socket::INET;
$SIG{TERM} = sub { exit };
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 16, ReuseAddr => 1) or die $!;
my $counter;
while (my $visitor = $server->accept) {
  $counter ||= IO::Socket::INET->new(PeerAddr => 'counter:7000', Timeout => 2);
  $counter->sockopt(SO_RCVTIMEO, pack 'l!l!', 2, 0) if $counter && $ENV{RECONNECT};
  my $number = $counter && print($counter "next\n") && <$counter>;
  undef $counter if !$number && $ENV{RECONNECT};
  print $visitor $number ? "visitor $number" : "error: no answer from the counter\n";
  close $visitor;
}
