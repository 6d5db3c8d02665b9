# Makes TCP connections from a pod or a container, and carries them all over its standard input and output.
# Unlike with kubectl port-forward, a connection that is refused or reset disturbs no other. DATA is hexadecimal.
#
# It reads:  open ID HOST PORT | data ID DATA | shut ID | close ID | ping
# It prints: ready | open ID | data ID DATA | end ID | reset ID
use strict;
use IO::Select;
use IO::Socket::INET;
$| = 1;
$SIG{PIPE} = 'IGNORE';
my (%connections, $input);
my $SIOCOUTQ = 0x5411;

sub break_off {
  my ($id) = @_;
  delete $connections{$id};
  print "reset $id\n";
}

# A request that was given up before its server took it is reset. After a plain close, TCP would still
# deliver it, and hold up a server that has just recovered.
sub close_connection {
  my $connection = delete $connections{$_[0]} or return;
  ioctl $connection->{socket}, $SIOCOUTQ, my $undelivered = pack 'i', 0;
  $connection->{socket}->sockopt(SO_LINGER, pack 'i i', 1, 0) if unpack('i', $undelivered) && !$connection->{is_sent_whole};
}

sub obey {
  my ($verb, $id, $word, $port) = split ' ', shift;
  if ($verb eq 'ping') {
    open my $sign, '>', '/tmp/alive';
    print $sign time;
  } elsif ($verb eq 'open') {
    my $socket = IO::Socket::INET->new(PeerHost => $word, PeerPort => $port, Blocking => 0) or return break_off($id);
    $socket->setsockopt(Socket::IPPROTO_TCP, Socket::TCP_NODELAY, 1);
    $connections{$id} = {socket => $socket, unsent => '', is_connecting => 1};
  } elsif ($verb eq 'close') {
    close_connection($id);
  } elsif (my $connection = $connections{$id}) {
    $verb eq 'data' ? ($connection->{unsent} .= pack 'H*', $word // '') : ($connection->{is_to_shut} = $connection->{is_sent_whole} = 1);
  }
}

sub send_to {
  my ($id, $connection) = @_;
  if (delete $connection->{is_connecting}) {
    return break_off($id) if $connection->{socket}->sockopt(SO_ERROR);
    print "open $id\n";
  }
  if (length $connection->{unsent}) {
    my $count = syswrite $connection->{socket}, $connection->{unsent};
    return $!{EAGAIN} || break_off($id) unless defined $count;
    substr $connection->{unsent}, 0, $count, '';
  } elsif (delete $connection->{is_to_shut}) {
    shutdown $connection->{socket}, 1;
  }
}

sub receive_from {
  my ($id, $connection) = @_;
  my $count = sysread $connection->{socket}, my $bytes, 65536;
  return $!{EAGAIN} || break_off($id) unless defined $count;
  $connection->{has_ended} = $count == 0;
  print $count ? "data $id " . unpack('H*', $bytes) . "\n" : "end $id\n";
}

print "ready\n";
while (1) {
  my ($readers, $writers, %ids) = (IO::Select->new(\*STDIN), IO::Select->new);
  while (my ($id, $each) = each %connections) {
    $ids{$each->{socket}} = $id;
    $readers->add($each->{socket}) unless $each->{is_connecting} || $each->{has_ended};
    $writers->add($each->{socket}) if $each->{is_connecting} || length $each->{unsent} || $each->{is_to_shut};
  }
  my ($readable, $writable) = IO::Select->select($readers, $writers, undef) or next;
  # Reading comes first, since a server may answer and then reset what is still being sent.
  for my $socket (@$readable) {
    my $id = $ids{$socket};
    if (!defined $id) {
      sysread STDIN, $input, 1 << 18, length $input or exit;
      obey($1) while $input =~ s/^(.*)\n//;
    } elsif ($connections{$id}) {
      receive_from($id, $connections{$id});
    }
  }
  $connections{$_} and send_to($_, $connections{$_}) for map { $ids{$_} } @$writable;
}
