# A shop of three services. Its first argument is the service, and its second the flaw, if any:
#   leaks    front never closes a connection that has got an error answer, and has five
#   caches   front keeps the error of its only fetch of the keys
#   doubles  front retries a charge without saying that it is the same one
#   forgets  front does not wait until the broker has a job
#   loses    worker does not take the unfinished jobs back when it starts
#   stays    front keeps its connection to a broker that has become read-only
# The broker speaks HTTP on port 8080, and lines on port 4000. Before each reply, it pings as gRPC does.
use IO::Select;
use IO::Socket::INET;
my ($service, $flaw) = @ARGV;
my $PING = pack('C3 C C N a8', 0, 0, 8, 6, 0, 0, 'ping');
$SIG{PIPE} = 'IGNORE';
$| = 1;

sub listening { IO::Socket::INET->new(LocalPort => $_[0], Listen => 64, ReuseAddr => 1) or die $! }
sub answer { print { $_[0] } "HTTP/1.1 $_[1] OK\r\nContent-Length: " . length($_[2]) . "\r\n\r\n$_[2]" }

sub broker {
  my ($http, $lines) = (listening(8080), listening(4000));
  my $open = IO::Select->new($http, $lines);
  my (%charges, %done, %taken, %term, @jobs, $worker);
  while (my @ready = $open->can_read) {
    for my $peer (@ready) {
      if ($peer == $http || $peer == $lines) {
        my $new = $peer->accept;
        $term{$new} = -s '/term';
        $open->add($new);
        next;
      }
      my $reply = sub { print $peer $PING; select(undef, undef, undef, 0.002); print $peer "@_\n" };
      sysread($peer, $_, 4096) or do { $open->remove($peer); undef $worker if $peer == $worker; close $peer; next };
      s/\Q$PING//g;
      answer($peer, 200, 'keys') if m{^GET /keys};
      answer($peer, 200, $charges{$1}{$2}++ ? 'again' : 'charged') if m{^POST /charges/(\w+)\?key=(\w+)};
      answer($peer, $done{$1} ? 200 : 404, keys(%{$charges{$1}}) > 1 ? 'twice' : 'once') if m{^GET /charges/(\w+)};
      if (/^PUBLISH (\w+)( confirm)?/) {
        my $is_writable = $term{$peer} == -s '/term' or warn "this connection is read-only\n";
        push @jobs, $1 if $is_writable;
        $reply->($is_writable ? 'ok' : 'read-only') if $2;
      }
      if (/^RELEASE/) { unshift @jobs, keys %taken; %taken = (); $reply->('ok') }
      if (/^SET (\w+)/) { $done{$1} = delete $taken{$1}; $reply->('ok') }
      $worker = $peer if /^BRPOP/;
    }
    if ($worker && @jobs) {
      $taken{$jobs[0]} = 1;
      print $worker shift(@jobs), "\n";
      undef $worker;
    }
  }
}

# Returns the reply to a line, or nothing once the connection is lost.
sub ask {
  my ($broker, $line) = @_;
  print $broker "$line\n";
  my $reply = '';
  while ($reply !~ /\n/) {
    sysread($broker, $reply, 4096, length $reply) or return;
    print $broker $PING if $reply =~ s/\Q$PING//;
  }
  return $reply =~ s/\n//r;
}

sub worker {
  for (my $is_start = 1; ; $is_start = 0) {
    my $broker = IO::Socket::INET->new('broker:4000') or do { sleep 1; redo };
    ask($broker, 'RELEASE') unless $is_start && $flaw eq 'loses';
    while (my $job = ask($broker, 'BRPOP')) { ask($broker, "SET $job") or last }
    sleep 1;
  }
}

my (@leaked, $keys, $queue);

sub http {
  my $broker = @leaked < 5 && IO::Socket::INET->new('broker:8080') or return 0;
  print $broker "@_ HTTP/1.1\r\n\r\n";
  sysread($broker, my $answer, 4096);
  my ($status, $body) = $answer =~ /^\S+ (\d+).*?\r\n\r\n(.*)/s;
  push @leaked, $broker if $status > 404 && $flaw eq 'leaks';
  return ($status // 0, $body);
}

sub order {
  my ($id) = @_;
  my $charge = sub { (http(POST => "/charges/$id?key=" . ($flaw eq 'doubles' ? $_[0] : 1)))[0] == 200 };
  $charge->(1) or $charge->(2) or return 502;
  undef $queue if $queue && $flaw eq 'forgets' && IO::Select->new($queue)->can_read(0);
  $queue ||= IO::Socket::INET->new('broker:4000') or return 502;
  return print($queue "PUBLISH $id\n") && 200 if $flaw eq 'forgets';
  my $reply = ask($queue, "PUBLISH $id confirm");
  undef $queue if $reply ne 'ok' && !($reply && $flaw eq 'stays');
  return $reply eq 'ok' ? 200 : 502;
}

sub front {
  my $server = listening(8000);
  select(undef, undef, undef, 0.2) until IO::Socket::INET->new('broker:8080');
  while (my $client = $server->accept) {
    sysread($client, my $request, 4096);
    my ($method, $id) = $request =~ m{^(\w+) /orders/(\w+)} or next;
    $keys = (http(GET => '/keys'))[0] == 200 if $flaw eq 'caches' ? !defined $keys : !$keys;
    my ($status, $body) = !$keys ? 502 : $method eq 'POST' ? order($id) : http(GET => "/charges/$id");
    answer($client, $status =~ /200|404/ ? ($status, $body) : (502, ''));
  }
}

__PACKAGE__->can($service)->();
