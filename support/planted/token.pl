# Serves with a token that lasts an hour. With the argument "planted", it never gets a new one.
# As in gunicorn, the server is a child process, and its parent exits if it has no heartbeat.
use IO::Select;
use IO::Socket::INET;
my ($variant) = @ARGV;
sub beat { open my $file, '>', '/tmp/heartbeat' }
beat();
if (fork) {
  select(undef, undef, undef, 0.1) while time - (stat '/tmp/heartbeat')[9] < 30;
  die "fatal: the server has no heartbeat\n";
}
my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 64, ReuseAddr => 1) or die $!;
my $expiry = time + 3600;
while (beat()) {
  IO::Select->new($server)->can_read(5) or next;
  $expiry = time + 3600 if $variant ne 'planted';
  warn "the token is out of date\n" if time > $expiry;
  print { $server->accept } time > $expiry ? "refused\n" : "served\n";
}
