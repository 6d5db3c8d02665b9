#!/usr/bin/perl
# Reports the calls that reach one container, and breaks those that the harness chooses. It runs in the
# container's network and sees packets through a queue of the kernel (nfnetlink_queue). So it also works
# on connections that are older than itself, and the server keeps seeing its callers' addresses.
#
# A call is what a client sends on a new connection, after a reply, or after a pause in which it has got no
# reply. The control frames of HTTP/2, such as PING, are neither calls nor replies. DATA is hexadecimal.
# That of a call is its beginning, or what CallNames.pm puts in its place.
#
# It prints:
#   ready
#   call ID ADDRESS PORT first|later|waited|pushed DATA
#                               a call of a connection begins, and waits for one of the decisions below. After
#                               "waited" it is its reply that begins: the call has passed before a later one.
#                               After "pushed" the server sends more, although a later call has come since its reply
#   sent ID DATA                the bytes of a recorded call; none for what is sent while a reply is held
#   answer ID DATA              the bytes of a recorded reply; of any other only that it has begun
#   closed ID caller|server     an end has closed the connection of a call that is recorded, held or answered
#   synced
#
# It reads:
#   pass | record | drop-call | drop-reply | hold-reply | answer-503 | answer-429
#   ignore ADDRESS...           passes the calls from these addresses unreported, and prints "synced"
#   detach ID                   resets a call for its client only; the server keeps working on it
#   end ID                      releases a held reply, or ends a call that was detached
use strict;
use warnings;
use CallNames qw(http_2_path name_of learn_from_reply);
use IO::Select;
use POSIX ();
use Socket qw(:DEFAULT MSG_DONTWAIT);

# Constants of Linux, and of linux/netfilter/nfnetlink_queue.h.
my ($AF_NETLINK, $NETLINK_NETFILTER, $SO_RCVBUFFORCE, $IPPROTO_RAW) = (16, 12, 33, 255);
my ($QUEUE_SUBSYSTEM, $PACKET, $VERDICT, $CONFIG) = (3, 0, 1, 2);
my ($PACKET_HEADER, $PAYLOAD, $VERDICT_HEADER) = (1, 10, 2);
my ($CONFIG_COMMAND, $CONFIG_COPY, $CONFIG_MASK, $CONFIG_FLAGS) = (1, 2, 4, 5);
my ($BIND, $COPY_PACKET, $FAIL_OPEN, $UNSEGMENTED) = (1, 2, 1, 4);
my ($DROP, $ACCEPT) = (0, 1);
my ($FIN, $SYN, $RST, $PSH, $ACK) = (1, 2, 4, 8, 16);

my $QUEUE          = 60_000;
my $TO_QUEUE       = "-j NFQUEUE --queue-num $QUEUE --queue-bypass";
my $RECORDED_BYTES = 256 << 10;
my $HELD_PACKETS   = 100;
my $PAUSE_TICKS    = 3;    # of 10 ms
my $HTTP_REQUEST   = qr{\A[A-Z]{3,9} (?:/|https?://)};
my $HTTP_CLOSE     = qr{\A[^\r\n]*HTTP/1\.0|\A(?:[^\r\n]++\r\n)+connection: *close}i;

# The status, the further headers and the page of each error answer.
my %ERROR_ANSWERS = (
    'answer-503' => ['503 Service Unavailable', '', 'No server is available to handle this request.'],
    'answer-429' => ['429 Too Many Requests', "Retry-After: 1\r\n", 'Please try again later.']);

my ($netlink, $raw, $iptables);
my %connections;    # by the addresses and ports of both ends
my %calls;          # the connections of recorded and held calls, by id
my %closing_ports;  # whether the last HTTP answer from a port has ended its connection
my %ignored;
my ($input, $last_id, $syncs) = ('', 0, 0);

sub tell_kernel {
    my ($type, %attributes) = @_;
    my $body = pack('C C n', 0, 0, $QUEUE);
    $body .= pack('S S a* x!4', 4 + length $attributes{$_}, $_, $attributes{$_}) for keys %attributes;
    send($netlink, pack('L S S L L', 16 + length $body, $QUEUE_SUBSYSTEM << 8 | $type, 1, 0, 0) . $body, 0);
}

sub verdict { tell_kernel($VERDICT, $VERDICT_HEADER => pack('N N', @_)) }

# The table mangle comes before the rules of cuts and delays, which so still apply.
sub add_rule { return system("$iptables -w 5 -t mangle -A @_ $TO_QUEUE >/dev/null 2>&1") == 0 }

sub open_queue {
    socket($raw, AF_INET, SOCK_RAW, $IPPROTO_RAW) or die "containers may not open raw sockets: $!\n";
    socket($netlink, $AF_NETLINK, SOCK_RAW, $NETLINK_NETFILTER)
        && bind($netlink, pack('S S L L', $AF_NETLINK, 0, 0, 0))
        or die "this kernel has no packet queues in containers\n";
    setsockopt($netlink, SOL_SOCKET, $SO_RCVBUFFORCE, pack('i', 8 << 20));
    my $flags = pack('N', $FAIL_OPEN | $UNSEGMENTED);
    tell_kernel($CONFIG, $CONFIG_COMMAND => pack('C C n', $BIND, 0, 0));
    tell_kernel($CONFIG, $CONFIG_COPY => pack('N C', 0xffff, $COPY_PACKET), $CONFIG_MASK => $flags, $CONFIG_FLAGS => $flags);
    for ('iptables-nft', 'iptables-legacy') {
        $iptables = $_;
        return if add_rule('INPUT ! -i lo -p tcp -m conntrack --ctdir ORIGINAL')
            && add_rule('OUTPUT ! -o lo -p tcp -m conntrack --ctdir REPLY');
    }
    die "this kernel has no packet queues in containers\n";
}

sub send_segment {
    my ($from, $from_port, $to, $to_port, $sequence, $acknowledged, $flags, $data) = @_;
    my $tcp = pack('n n N N C C n n n', $from_port, $to_port, $sequence, $acknowledged, 5 << 4, $flags, 0xffff, 0, 0) . $data;
    my $sum = unpack('%32n*', $from . $to . pack('n n', 6, length $tcp) . $tcp . "\0");
    $sum = ($sum & 0xffff) + ($sum >> 16) while $sum >> 16;
    substr($tcp, 16, 2, pack('n', ~$sum & 0xffff));
    send($raw, pack('C C n n n C C n', 0x45, 0, 20 + length $tcp, 0, 0, 64, 6, 0) . $from . $to . $tcp, 0, pack_sockaddr_in(0, $to));
}

sub send_to_client { my $it = shift; send_segment(@$it{qw(server port client client_port client_awaits)}, @_) }
sub reset_client { send_to_client(@_, 0, $RST, '') }
sub reset_server { my ($it) = @_; send_segment(@$it{qw(client client_port server port server_awaits)}, 0, $RST, '') }

sub reset_both {
    my ($it) = @_;
    $it->{is_reset} = 1;
    reset_client($it);
    reset_server($it);
    return $DROP;
}

sub record {
    my ($it, $word, $data) = @_;
    print "$word $it->{id} ", unpack('H*', $data), "\n" if ($it->{$word} // 0) < $RECORDED_BYTES;
    $it->{$word} += length $data;
}

# Returns the part of a packet's data that is no retransmission.
sub new_data {
    my ($it, $side, $sequence, $data) = @_;
    my $old = defined $it->{$side} ? ($it->{$side} - $sequence) & 0xffffffff : 0;
    $old = 0 if $old >> 31;
    return '' if $old >= length $data;
    $it->{$side} = ($sequence + length $data) & 0xffffffff;
    return substr($data, $old);
}

# Answers in the server's place. The connection stays open if the server would keep it, so that a client
# that never closes it leaks it.
sub answer_with_error {
    my ($it, $sequence) = @_;
    my ($status, $headers, $text) = @{$ERROR_ANSWERS{$it->{decision}}};
    my $page = "<html><body><h1>$status</h1>\n$text\n</body></html>\n";
    my $answer = "HTTP/1.1 $status\r\n${headers}Content-Type: text/html\r\nContent-Length: " . length($page)
        . "\r\nConnection: close\r\n\r\n" . ($it->{name} =~ /\AHEAD / ? '' : $page);
    my $ends = $closing_ports{$it->{port}} || $it->{name} =~ $HTTP_CLOSE ? $FIN : 0;
    send_to_client($it, $it->{client_sent}, $ACK | $PSH | $ends, $answer);
    $it->{has_error_answer} = 1;
    $it->{answer_end} = ($it->{client_awaits} + $ends + length $answer) & 0xffffffff;
    $it->{server_awaits} = $sequence;
    reset_server($it);
    return $DROP;
}

# Acknowledges the rest of a call that has got an error answer, and resets the connection at anything else.
sub after_error_answer {
    my ($it, $sequence, $flags, $data) = @_;
    $it->{client_awaits} = $it->{answer_end};
    if ($flags & ($FIN | $RST) || new_data($it, 'client_sent', $sequence, $data) =~ $HTTP_REQUEST) {
        print "closed $it->{id} caller\n" if delete $calls{$it->{id}};
        reset_client($it) unless $flags & $RST;
    } elsif ($data ne '') {
        send_to_client($it, $it->{client_sent}, $ACK, '');
    }
    return $DROP;
}

# Returns whether data consists of the frames SETTINGS, PING and WINDOW_UPDATE of HTTP/2.
sub is_control {
    my ($data) = @_;
    while ($data =~ /\A\0\0(?:(.)\x04[\0\1]\0{4}|(\x08)\x06[\0\1]\0{4}|(\x04)\x08\0.{4})/s) {
        my $length = 9 + ord $+;
        return $length == length $data if $length >= length $data;
        substr($data, 0, $length, '');
    }
    return 0;
}

# Reports the latest call of a connection under a new id, and waits for the decision.
sub decide {
    my ($it, $place) = @_;
    my $address = inet_ntoa($it->{client});
    delete $calls{$it->{id} // ''};
    $it->{id} = ++$last_id;
    return 'ignored' if $ignored{$address};
    print "call $last_id $address $it->{port} $place ", unpack('H*', $it->{name}), "\n";
    $calls{$it->{id}} = $it;
    my $decision;
    until ($decision) {
        read_input() until $input =~ /\n/;
        $decision = obey();
    }
    delete $calls{$it->{id}} if $decision =~ /^(pass|drop-)/;
    return $decision;
}

sub is_left_alone { my ($it) = @_; return $it->{decision} eq 'pass' || $it->{decision} eq 'ignored' }

# The body of an HTTP request may come late, and belongs to its call all the same.
sub begins_call {
    my ($it) = @_;
    return 1 unless $it->{is_asking};
    return is_left_alone($it) && $it->{name} !~ $HTTP_REQUEST
        && ($it->{syncs} != $syncs || (POSIX::times)[0] - $it->{ticks} >= $PAUSE_TICKS);
}

sub from_client {
    my ($it, $sequence, $acknowledged, $data) = @_;
    $it->{client_awaits} = $acknowledged;
    return $ACCEPT if $data eq '';
    $data = new_data($it, 'client_sent', $sequence, $data);
    return $ACCEPT if $data eq '' || is_control($data);
    my $path = http_2_path($it, $data);
    if ($it->{held}) {
        print "sent $it->{id} \n";
        return $ACCEPT;
    }
    if (begins_call($it)) {
        @$it{qw(name is_asking sent answer)} = (defined $path ? "HTTP/2 $path" : name_of($it, $data), 1, 0, 0);
        $it->{decision} = decide($it, $it->{calls}++ ? 'later' : 'first');
    }
    @$it{qw(syncs ticks)} = ($syncs, (POSIX::times)[0]);
    return answer_with_error($it, $sequence) if $ERROR_ANSWERS{$it->{decision}};
    if ($it->{decision} eq 'drop-call') {
        $it->{server_awaits} = $sequence;
        return reset_both($it);
    }
    record($it, 'sent', $data) if $it->{decision} eq 'record';
    return $ACCEPT;
}

sub begin_reply {
    my ($it) = @_;
    print "answer $it->{id} \n" if $it->{decision} ne 'record' && $it->{decision} ne 'ignored';
    return if !is_left_alone($it) || $it->{id} == $last_id;
    $it->{decision} = decide($it, 'waited');
    $it->{decision} = 'drop-reply' if $it->{decision} eq 'drop-call' || $ERROR_ANSWERS{$it->{decision}};
    print "answer $it->{id} \n" if $it->{decision} ne 'ignored';
}

# The greeting of a new connection is no push.
sub begin_push {
    my ($it) = @_;
    return if !is_left_alone($it) || ($it->{id} // 0) == $last_id || ($it->{is_new} && !$it->{calls});
    $it->{name} //= '';
    $it->{decision} = decide($it, 'pushed');
    print "answer $it->{id} \n" if $it->{decision} ne 'ignored';
}

# Returns no verdict for a packet that is held.
sub from_server {
    my ($it, $packet, $sequence, $acknowledged, $data) = @_;
    $it->{server_awaits} = $acknowledged;
    return $ACCEPT if $data eq '';
    $it->{decision} //= 'ignored';
    $data = new_data($it, 'server_sent', $sequence, $data);
    if ($data ne '' && !is_control($data)) {
        record($it, 'answer', $data) if $it->{decision} eq 'record';
        # After 100 Continue or 103 Early Hints, the call goes on and its reply is still to come.
        return $ACCEPT if $data =~ m{\A(?:HTTP/1\.1 10[023](?:[^\r\n]++\r\n|\r\n)(?:[^\r\n]++\r\n)*+\r\n)++\z};
        $closing_ports{$it->{port}} = $data =~ $HTTP_CLOSE if $data =~ m{\AHTTP/1};
        learn_from_reply($it, $data);
        $it->{client_awaits} //= $sequence;
        $it->{is_asking} ? begin_reply($it) : begin_push($it);
        return reset_both($it) if $it->{decision} eq 'drop-reply';
        $it->{held} //= [] if $it->{decision} eq 'hold-reply';
        $it->{is_asking} = 0;
    }
    return $ACCEPT unless $it->{held};
    return $DROP if $data eq '' || @{$it->{held}} >= $HELD_PACKETS;
    push @{$it->{held}}, $packet;
    return undef;
}

sub judge {
    my ($packet, $is_incoming, $ip) = @_;
    my ($first, $from, $to) = unpack 'C x11 a4 a4', $ip;
    my $tcp = substr($ip, 4 * ($first & 15));
    my ($from_port, $to_port, $sequence, $acknowledged, $offset, $flags) = unpack 'n n N N C C', $tcp;
    my $data = substr($tcp, 4 * ($offset >> 4));
    my @ends = $is_incoming ? ($from, $from_port, $to, $to_port) : ($to, $to_port, $from, $from_port);
    my $key = pack('a4 n a4 n', @ends);
    delete $connections{$key} if $flags & $SYN;
    my $it = $connections{$key};
    unless ($it) {
        return $ACCEPT if $data eq '' && !($flags & $SYN);
        @{$it = $connections{$key} = {}}{qw(client client_port server port is_new)} = (@ends, $flags & $SYN);
    }
    if ($it->{is_reset}) {
        return $flags & $RST ? $ACCEPT : reset_both($it);
    }
    if ($it->{has_error_answer}) {
        return $is_incoming ? after_error_answer($it, $sequence, $flags, $data) : $ACCEPT;
    }
    if ($it->{is_detached} && ($is_incoming || $flags & $RST)) {
        return $is_incoming ? $DROP : $ACCEPT;
    }
    my $verdict = $is_incoming
        ? from_client($it, $sequence, $acknowledged, $data)
        : from_server($it, $packet, $sequence, $acknowledged, $data);
    if ($flags & ($FIN | $RST)) {
        my $side = $is_incoming ? 'caller' : 'server';
        print "closed $it->{id} $side\n" if $calls{$it->{id} // ''} && !$it->{"$side closed"};
        $it->{"$side closed"} = 1;
        if (!$it->{held} && !$it->{is_reset} && ($flags & $RST || ($it->{'caller closed'} && $it->{'server closed'}))) {
            delete $connections{$key};
            delete $calls{$it->{id} // ''} unless $it->{is_detached};
        }
    }
    return $it->{is_detached} ? $DROP : $verdict;
}

sub read_packets {
    while (defined recv($netlink, my $bytes, 1 << 17, MSG_DONTWAIT)) {
        my ($length, $type) = unpack 'L S', $bytes;
        next if $type != ($QUEUE_SUBSYSTEM << 8 | $PACKET);
        my %attributes;
        for (my $at = 20; $at < $length;) {
            my ($size, $kind) = unpack "x$at S S", $bytes;
            $attributes{$kind} = substr($bytes, $at + 4, $size - 4);
            $at += ($size + 3) & ~3;
        }
        my ($packet, $hook) = unpack 'N x2 C', $attributes{$PACKET_HEADER};
        my $verdict = judge($packet, $hook == 1, $attributes{$PAYLOAD});
        verdict($verdict, $packet) if defined $verdict;
        # A stream must not keep commands waiting.
        return if $packet % 64 == 0;
    }
}

# The reset makes the kernel forget which end has opened the connection, so that it needs its own rules.
sub detach {
    my ($it) = @_;
    my $client = inet_ntoa($it->{client});
    add_rule("INPUT -p tcp -s $client --sport $it->{client_port} --dport $it->{port} ! --syn");
    add_rule("OUTPUT -p tcp -d $client --dport $it->{client_port} --sport $it->{port}");
    $it->{is_detached} = 1;
    reset_client($it);
}

sub end_call {
    my ($id) = @_;
    my $it = delete $calls{$id} or return;
    verdict($ACCEPT, $_) for @{delete $it->{held} // []};
    $it->{decision} = 'ignored';
    if (delete $it->{is_detached}) {
        $it->{server_awaits} = $it->{client_sent};
        reset_both($it);
    }
}

# When the harness is gone, so is the queue, and all packets pass.
sub read_input { sysread(STDIN, $input, 1 << 16, length $input) or exit 0 }

# Carries out one line of the input, or returns it if it is a decision.
sub obey {
    my ($verb, @words) = split ' ', substr($input, 0, 1 + index($input, "\n"), '');
    if ($verb eq 'ignore') {
        %ignored = map { $_ => 1 } @words;
        $syncs++;
        print "synced\n";
    } elsif ($verb eq 'detach') {
        detach($calls{$words[0]}) if $calls{$words[0]};
    } elsif ($verb eq 'end') {
        end_call(@words);
    } else {
        return $verb;
    }
    return undef;
}

$| = 1;
$SIG{PIPE} = 'IGNORE';
open_queue();
print "ready\n";
while (1) {
    my @readable = IO::Select->new(\*STDIN, $netlink)->can_read;
    read_input() if grep { fileno $_ == fileno STDIN } @readable;
    read_packets();
    obey() while $input =~ /\n/;
}
