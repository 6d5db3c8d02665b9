# Answers each line with the next number.
use IO::Socket::INET;
$SIG{TERM} = sub { exit };
$SIG{CHLD} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 7000, Listen => 16, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  next if fork;
  print $client ++$count, "\n" while <$client>;
  exit;
}
