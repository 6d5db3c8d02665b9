# Registers names in the service store, and serves each request in a process of its own.
# With the argument "planted" it looks for a name and then writes it, without a lock around both.
use Fcntl ':flock';
use IO::Socket::INET;
my ($variant) = @ARGV;
$SIG{CHLD} = 'IGNORE';

sub store {
  my ($method, $key, $value) = @_;
  my $store = IO::Socket::INET->new('store:8080') or return 502;
  print $store "$method /$key HTTP/1.1\r\nContent-Length: " . length($value) . "\r\n\r\n$value";
  return join('', <$store>) =~ /^\S+ (\d+)/ ? $1 : 502;
}

sub register {
  my ($name) = @_;
  open my $lock, '>', '/tmp/lock' or die $!;
  flock $lock, LOCK_EX if $variant ne 'planted';
  return 409 if store('GET', $name, '') == 200;
  return store('PUT', $name, 'taken') == 200 ? 201 : 502;
}

my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 64, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  next if fork;
  my ($method, $name) = <$client> =~ m{^(\w+) /names/(\w+)} or exit;
  1 while <$client> =~ /\S/;
  my $status = $method eq 'POST' ? register($name) : store('GET', $name, '');
  print $client "HTTP/1.1 $status OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
  exit;
}
