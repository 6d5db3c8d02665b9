# Answers "SET name text" and "GET name", with a file for each name.
use IO::Socket::INET;
$SIG{CHLD} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 7000, Listen => 128, ReuseAddr => 1) or die $!;
while (1) {
  my $client = $server->accept or next;
  next if fork;
  my ($verb, $name, $text) = <$client> =~ /^(SET|GET) (\w+) ?(.*)/ or exit;
  if ($verb eq 'SET') {
    open my $file, '>', "/data/$name.$$" or die $!;
    print $file "$text\n";
    close $file and rename "/data/$name.$$", "/data/$name" or die $!;
  }
  my $file;
  print $client open($file, '<', "/data/$name") ? <$file> : "\n";
  exit;
}
