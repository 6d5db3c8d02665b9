# Keeps notes in the service store. Its argument says what it does when a call to that one fails:
#   correct   answers 502                  crashes   exits
#   planted   confirms the write anyway    leaks     loses one of its five connections
#   retries   confirms it, and writes it three seconds later
#   waits     answers 502, and has no time-out
#   limits    answers 502, and refuses everybody after twenty requests of others than its first client
#   wary      does the same, but counts only writes after a note has gone missing
#   locked    answers 502, and leaves a lock in the store that refuses all further writes
#   resigns   answers 502, and refuses all further requests once a mail has failed after the first
# These answer 502 as well, and differ in how they start or stop:
#   slow      takes 200 ms, and exits at its stop signal      drains   takes as long, and finishes first
#   locks     migrates under a lock that a kill leaves behind  unlocks  migrates in spite of that lock
#   imports   computes for six seconds unless its volume has the result, and takes 25 s in all
#   bound     does the same, and then works only in the container that has computed
# A second argument makes it send mail to outside.pl:
#   needs     for each write, which fails without it           later    two seconds after each write
#   reads     for each read, which fails without it            fatal    as later, and exits if that fails
#   installs  at each start, which fails without it            again    the same, except at its first start
#   reports   as needs, and also for each error
use IO::Socket::INET;
my ($variant, $mails) = @ARGV;
my ($connections, $is_locked, $has_missed, $has_mailed, $peer, $tests, $foreign, %later) = (5);
$SIG{PIPE} = 'IGNORE';
$SIG{ALRM} = sub { die "timed out\n" };

sub store {
  my ($method, $key, $value) = @_;
  my @answer = eval {
    alarm 2 if $variant ne 'waits';
    my $store = IO::Socket::INET->new('store:8080') or die "no connection\n";
    print $store "$method /$key HTTP/1.1\r\nContent-Length: " . length($value) . "\r\n\r\n$value";
    join('', <$store>) =~ /^\S+ (\d+).*?\r\n\r\n(.*)/s or die "connection lost\n";
    ($1, $2);
  };
  alarm 0;
  warn "error: $method failed: $@" unless @answer;
  return @answer;
}

sub mail {
  my $service = IO::Socket::INET->new('mail.example.test:8025');
  $is_locked ||= $variant eq 'resigns' && $has_mailed && !$service;
  $service or return 0;
  $has_mailed = 1;
  print $service "to $_[0] by mail.example.test\n";
  return scalar <$service>;
}

sub mail_later {
  $SIG{CHLD} = 'IGNORE';
  return if fork;
  sleep 2;
  mail(@_) or $mails eq 'fatal' and kill 'KILL', getppid;
  exit;
}

sub answer {
  my ($method, $key, $value) = @_;
  return 502 if $mails =~ ($method eq 'GET' ? qr/reads/ : qr/needs|reports/) && !mail($key);
  mail_later($key) if $mails =~ /later|fatal/ && $method eq 'PUT';
  $tests //= $peer;
  $is_locked ||= ($variant eq 'limits' || $variant eq 'wary' && $method eq 'PUT' && $has_missed) && $peer ne $tests && ++$foreign > 20;
  return 503 if $connections == 0 || $is_locked;
  store('PUT', $_, (delete $later{$_})->[1]) for grep { $later{$_}[0] <= time } keys %later;
  return 409 if $variant eq 'locked' && (store('GET', 'lock', ''))[1] eq 'taken';
  my @answer = store($method, $key, $value);
  store('PUT', 'lock', 'taken') if $variant eq 'locked' && !@answer;
  $has_missed ||= @answer && $answer[0] == 404;
  return @answer if @answer;
  mail('errors') if $mails eq 'reports';
  die "fatal: the store is gone\n" if $variant eq 'crashes';
  $connections-- if $variant eq 'leaks';
  $later{$key} = [time + 3, $value] if $variant eq 'retries' && $method eq 'PUT';
  return $method eq 'PUT' && $variant =~ /planted|retries/ ? (200, $value) : 502;
}

mail('packages') or die "fatal: cannot install\n" if $mails eq 'installs' || $mails eq 'again' && !mkdir '/started';

if ($variant =~ /imports|bound/ && !-e '/schema/owner') {
  1 while (times)[0] + (times)[1] < 6;
  sleep 19;
  system 'hostname >/schema/owner';
}
$is_locked = 1 if $variant eq 'bound' && `cat /schema/owner` ne `hostname`;

if ($variant =~ /locks/) {
  my $lock;
  sleep 1 until (undef, $lock) = store('GET', 'lock', '');
  die "fatal: the migration is locked\n" if $lock eq 'taken' && $variant eq 'locks';
  store('PUT', 'lock', 'taken');
  store('PUT', "table$_", 'created') for 1 .. 10;
  store('PUT', 'lock', 'free');
}

my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 64, ReuseAddr => 1) or die $!;
$SIG{TERM} = sub { $server->blocking(0) } if $variant eq 'drains';
while (my $client = $server->accept) {
  my ($method, $key) = <$client> =~ m{^(\w+) /notes/(\w+)} or next;
  my ($length, $value) = (0, '');
  while (<$client> =~ /^(\S+): (\S*)/) { $length = $2 if lc $1 eq 'content-length' }
  read($client, $value, $length) == $length or next;
  select(undef, undef, undef, 0.2) if $variant =~ /slow|drains/;
  $peer = $client->peerhost;
  my ($status, $body) = answer($method, $key, $value);
  printf $client "HTTP/1.1 %d OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s", $status, length $body, $body;
}
