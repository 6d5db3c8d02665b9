#!/usr/bin/perl
# Reports each TCP or UDP connection that leaves the bridges whose names begin with PREFIX, and refuses those
# that the harness chooses. It runs in the network of the Docker engine, where those bridges are.
#
#   egress.pl guard|guard-ipv6 PREFIX   adds the rules and a marker in /markers, and reports
#   egress.pl remove PREFIX             removes both
#
# Its rules match only packets from those bridges. They outlast this process, and then drop all that would
# leave. They are written as netlink messages, since the program nft cannot use the queue of iptables, and
# some kernels have only that one.
#
# It prints:
#   ready
#   new|first|later FROM TO PORT tcp|udp local|remote DATA NAME...
#                   a packet waits for a decision. "new" begins a connection, "first" has the first data after
#                   "peek", and "later" has data after "ask". "local" is an address of the engine's machine.
#                   DATA is hexadecimal, and only "first" has any. Name servers have given TO for each NAME.
#   bridges COUNT
#   synced
#
# It reads:
#   pass | peek | refuse
#   ask             reports the next data of each connection that has passed as "later"
#   count           prints how many of the bridges exist, and then "synced"
use strict;
use warnings;
use IO::Select;
use Socket qw(:DEFAULT MSG_DONTWAIT inet_ntop pack_sockaddr_in6);

# Constants of Linux, and of nfnetlink_queue.h and nf_tables.h in linux/netfilter.
my ($AF_NETLINK, $AF_PACKET, $NETLINK_NETFILTER, $SO_ATTACH_FILTER, $SO_RCVBUFFORCE) = (16, 17, 12, 26, 33);
my ($REQUEST, $ACKNOWLEDGE, $CREATE, $APPEND, $NESTED) = (1, 4, 0x400, 0x800, 0x8000);
my ($PACKET, $VERDICT, $CONFIG) = map { 3 << 8 | $_ } 0, 1, 2;
my ($NEW_TABLE, $DELETE_TABLE, $NEW_CHAIN, $NEW_RULE) = map { 10 << 8 | $_ } 0, 2, 3, 6;
my ($BATCH_BEGIN, $BATCH_END, $TABLES) = (16, 17, 10);
my ($PACKET_HEADER, $VERDICT_HEADER, $MARK, $PAYLOAD) = (1, 2, 3, 10);
my ($META_MARK, $META_INPUT_NAME, $META_PROTOCOL, $CT_DIRECTION) = (3, 6, 16, 1);
my ($ACCEPT, $REPEAT) = (1, 4);
my ($TCP, $UDP, $SYN, $PSH) = (6, 17, 2, 8);

# The rules come after connection tracking, and before the engine rewrites the address of a published port.
my $PRIORITY     = -150;
my $REFUSED      = 0x0dea1000;
my $DNS_PORT     = 53;
my $PEEKED_BYTES = 4096;
my $MOST_NAMES   = 8;

my ($task, $prefix) = @ARGV;
my ($table, $marker) = ("ordeal-$prefix\0", "/markers/ordeal-$prefix");
my ($input, $is_alone) = ('', 0);
my %decisions;    # by the protocol, addresses and ports of a connection
my %names;        # by address, the latest first

sub attributes {
    my $bytes = '';
    while (my ($type, $value) = splice @_, 0, 2) {
        ($type, $value) = ($type | $NESTED, attributes(@$value)) if ref $value;
        $bytes .= pack('S S a* x!4', 4 + length $value, $type, $value);
    }
    return $bytes;
}

sub message {
    my ($type, $flags, $family, $resource, @attributes) = @_;
    my $body = pack('C C n', $family, 0, $resource) . attributes(@attributes);
    return pack('L S S L L', 16 + length $body, $type, $REQUEST | $flags, 0, 0) . $body;
}

sub open_netlink {
    my $socket;
    socket($socket, $AF_NETLINK, SOCK_RAW, $NETLINK_NETFILTER) && bind($socket, pack('S S L L', $AF_NETLINK, 0, 0, 0))
        or die "containers may not use netfilter: $!\n";
    return $socket;
}

# Sends messages of which the last asks for an answer. Returns false and sets $! if any of them fails.
sub ask_kernel {
    my ($socket, @messages) = @_;
    send($socket, join('', @messages), 0) && defined recv($socket, my $answer, 1 << 16, 0) or return 0;
    $! = -unpack('x16 i', $answer);
    return !$!;
}

# Each batch gets a socket of its own, on which no answer of an earlier one waits.
sub change_tables {
    return ask_kernel(open_netlink(), message($BATCH_BEGIN, 0, 0, $TABLES), @_, message($BATCH_END, 0, 0, $TABLES));
}

# A guard that could not start has added nothing, and may not be able to ask the kernel.
if ($task eq 'remove') {
    exit unless -d $marker;
    for my $family (AF_INET, AF_INET6) {
        change_tables(message($DELETE_TABLE, $ACKNOWLEDGE, $family, 0, 1 => $table));
    }
    rmdir $marker or die "cannot remove the guard's marker: $!\n";
    exit;
}

my $queue = open_netlink();
my $number;

# Other copies and other programs have queues in this network too.
sub open_queue {
    my ($command, $copy, $mask, $flags, $bind, $copy_packet) = (1, 2, 4, 5, 1, 2);
    my $unsegmented = pack('N', 4);
    setsockopt($queue, SOL_SOCKET, $SO_RCVBUFFORCE, pack('i', 8 << 20));
    for (1 .. 20) {
        $number = 40_000 + int rand 20_000;
        return if ask_kernel($queue, message($CONFIG, $ACKNOWLEDGE, 0, $number,
            $command => pack('C C n', $bind, 0, 0), $copy => pack('N C', $PEEKED_BYTES, $copy_packet),
            $mask => $unsegmented, $flags => $unsegmented));
    }
    die "the kernel gives no packet queue: $!\n";
}

# The expressions of a rule. All of them use the register 1.
my $REGISTER = pack('N', 1);
sub expression { my $name = shift; return 1 => [1 => "$name\0", 2 => [@_]] }
sub compare { return expression('cmp', 1 => $REGISTER, 2 => pack('N', $_[0] eq '!='), 3 => [1 => $_[1]]) }
sub load { my ($from, $key) = @_; return expression($from, 1 => $REGISTER, 2 => pack('N', $key)) }
sub has { my ($from, $key, $value) = @_; return load($from, $key), compare('==', $value) }

sub load_output_device { return expression('fib', 1 => $REGISTER, 2 => pack('N', 2), 3 => pack('N', 2)) }

sub has_tcp_flag {
    return expression('payload', 1 => $REGISTER, 2 => pack('N', 2), 3 => pack('N', 13), 4 => pack('N', 1)),
        expression('bitwise', 1 => $REGISTER, 2 => $REGISTER, 3 => pack('N', 1), 4 => [1 => chr $_[0]], 5 => [1 => "\0"]),
        compare('!=', "\0");
}

# In the language of nft, each after "iifname PREFIX*":
#   meta mark REFUSED meta l4proto tcp reject with tcp reset
#   meta mark REFUSED reject with icmp port-unreachable
#   tcp flags & (syn | psh) != 0 ct direction original fib daddr oifname != PREFIX* queue
#   meta l4proto udp ct direction original fib daddr oifname != PREFIX* queue
sub try_rules {
    my ($family, $port_unreachable, @to_queue) = @_;
    my $chain      = "egress\0";
    my @is_tcp     = has('meta', $META_PROTOCOL, chr $TCP);
    my @is_udp     = has('meta', $META_PROTOCOL, chr $UDP);
    my @is_refused = has('meta', $META_MARK, pack('L', $REFUSED));
    my @leaves     = (has('ct', $CT_DIRECTION, "\0"), load_output_device(), compare('!=', $prefix));
    my @all = (
        [@is_refused, @is_tcp, expression('reject', 1 => pack('N', 1))],
        [@is_refused, expression('reject', 1 => pack('N', 0), 2 => chr $port_unreachable)],
        [@is_tcp, has_tcp_flag($SYN | $PSH), @leaves, @to_queue],
        [@is_udp, @leaves, @to_queue]);
    return change_tables(
        message($NEW_TABLE, $CREATE, $family, 0, 1 => $table),
        message($NEW_CHAIN, $CREATE, $family, 0,
            1 => $table, 3 => $chain, 4 => [1 => pack('N', 0), 2 => pack('l>', $PRIORITY)], 7 => "filter\0"),
        (map {
            message($NEW_RULE, $CREATE | $APPEND | ($_ == $all[-1] ? $ACKNOWLEDGE : 0), $family, 0,
                1 => $table, 2 => $chain, 4 => [has('meta', $META_INPUT_NAME, $prefix), @$_])
        } @all));
}

sub add_rules {
    try_rules(@_, expression('queue', 1 => pack('n', $number)))
        || try_rules(@_, expression('target', 1 => "NFQUEUE\0", 2 => pack('N', 0), 3 => pack('S x6', $number)))
        || die "the kernel refuses the packet rules, which need nftables and packet queues: $!\n";
}

# Docker asks name servers from the engine's network, so their answers never pass a bridge. The filter takes
# only UDP packets from the port of name servers.
sub listen_to_name_servers {
    my ($ether_type, $protocol_at, @load_port) = @_;
    my @filter = ([0x30, 0, 0, $protocol_at], [0x15, 0, @load_port + 2, $UDP], @load_port,
        [0x15, 0, 1, $DNS_PORT], [6, 0, 0, 0xffff], [6, 0, 0, 0]);
    my $code = join '', map { pack('S C C L', @$_) } @filter;
    my $socket;
    socket($socket, $AF_PACKET, SOCK_DGRAM, 0)
        && setsockopt($socket, SOL_SOCKET, $SO_ATTACH_FILTER, pack('S x![P] P', scalar @filter, $code))
        && bind($socket, pack('S n x16', $AF_PACKET, $ether_type))
        or die "containers may not open raw sockets: $!\n";
    return $socket;
}

# Returns the protocol, the two addresses, and what follows the header.
sub split_packet {
    my ($ip) = @_;
    return ord($ip) >> 4 == 6 ? unpack('x6 C x a16 a16 a*', $ip) : (unpack('x9 C x2 a4 a4', $ip), substr($ip, 4 * (ord($ip) & 15)));
}

sub learn_names {
    my (undef, undef, undef, $udp) = split_packet(@_);
    my ($labels, $records) = $udp =~ /^.{20}([^\0]+)\0.{4}(.*)/s or return;
    my $name = lc join '.', unpack('(C/a)*', $labels);
    return unless $name =~ /^[\w.-]+\z/a;
    while (my ($type, $length) = $records =~ /^(?:[\xc0-\xff].|[^\0\xc0-\xff]*+(?:\0|[\xc0-\xff].))(..).{6}(..)/s) {
        my $address = substr($records, $+[0], unpack('n', $length));
        substr($records, 0, $+[0] + length $address, '');
        next unless $type eq "\0\1" || $type eq "\0\x1c";
        my @all = ($name, grep { $_ ne $name } @{$names{$address} // []});
        $names{$address} = [splice @all, 0, $MOST_NAMES];
    }
}

my @name_servers = (
    listen_to_name_servers(0x0800, 9, [0xb1, 0, 0, 0], [0x48, 0, 0, 0]),
    listen_to_name_servers(0x86dd, 6, [0x28, 0, 0, 40]));

sub read_names {
    for my $socket (@name_servers) {
        while (defined recv($socket, my $ip, 1 << 16, MSG_DONTWAIT)) { learn_names($ip) }
    }
}

sub family { return length $_[0] == 4 ? AF_INET : AF_INET6 }
sub text { return inet_ntop(family(@_), $_[0]) }

sub is_local {
    my ($address) = @_;
    socket(my $socket, family($address), SOCK_DGRAM, 0) or return 0;
    return bind($socket, family($address) == AF_INET ? pack_sockaddr_in(0, $address) : pack_sockaddr_in6(0, $address));
}

# When the harness is gone, its containers may still run. So this goes on, and refuses everything.
sub read_input { $is_alone = !sysread(STDIN, $input, 1 << 16, length $input) }

# Carries out one line of the input, or returns it if it is a decision.
sub obey {
    chomp(my $verb = substr($input, 0, 1 + index($input, "\n"), ''));
    if ($verb eq 'ask') {
        $_->{decision} =~ s/^pass$/watch/ for values %decisions;
        return undef;
    }
    return $verb if $verb ne 'count';
    open my $devices, '<', '/proc/net/dev' or die "/proc/net/dev: $!\n";
    print 'bridges ', scalar(grep { /^\s*\Q$prefix/ } <$devices>), "\nsynced\n";
    return undef;
}

sub ask_harness {
    print "@_\n" unless $is_alone;
    until ($is_alone) {
        if ($input !~ /\n/) {
            read_input();
        } elsif (my $decision = obey()) {
            return $decision;
        }
    }
    return 'refuse';
}

sub is_refused {
    my ($protocol, $from, $to, $rest) = split_packet(@_);
    my ($from_port, $port, $sequence, $offset, $flags) = unpack 'n n N x4 C C', $rest . "\0" x 14;
    my $is_for_many = family($to) == AF_INET ? ord($to) >= 224 : ord($to) == 255;
    return 0 if $port == $DNS_PORT || $is_for_many;
    my $key    = pack('C n n a* a*', $protocol, $from_port, $port, $from, $to);
    my $it     = $decisions{$key};
    my $is_syn = $protocol == $TCP && $flags & $SYN;
    # The kernel takes a late answer to a client that is gone for a new connection.
    return 0 if !$it && $protocol == $TCP && !$is_syn;
    my $kind;
    if (!$it || ($is_syn && $it->{sequence} != $sequence)) {
        $kind = 'new';
    } elsif ($is_syn || $it->{decision} eq 'pass' || $it->{decision} eq 'refuse') {
        return $it->{decision} eq 'refuse';
    } else {
        $kind = $it->{decision} eq 'peek' ? 'first' : 'later';
    }
    read_names();
    my $data = $kind eq 'first' ? substr($rest, 4 * ($offset >> 4)) : '';
    my $decision = ask_harness($kind, text($from), text($to), $port, $protocol == $TCP ? 'tcp' : 'udp',
        is_local($to) ? 'local' : 'remote', unpack('H*', $data), @{$names{$to} // []});
    $decisions{$key} = {decision => $decision, sequence => $sequence};
    delete $decisions{$key} if $decision eq 'refuse' && $kind eq 'new';
    return $decision eq 'refuse';
}

# A refused packet gets a mark and meets the rules again, which then answer it with a reset or an error.
sub read_packet {
    defined recv($queue, my $bytes, 1 << 16, MSG_DONTWAIT) or return;
    my ($length, $type) = unpack 'L S', $bytes;
    return if $type != $PACKET;
    my %attributes;
    for (my $at = 20; $at < $length;) {
        my ($size, $kind) = unpack "x$at S S", $bytes;
        $attributes{$kind} = substr($bytes, $at + 4, $size - 4);
        $at += ($size + 3) & ~3;
    }
    my ($verdict, @mark) = is_refused($attributes{$PAYLOAD}) ? ($REPEAT, $MARK => pack('N', $REFUSED)) : ($ACCEPT);
    send($queue, message($VERDICT, 0, 0, $number, $VERDICT_HEADER => pack('N a4', $verdict, $attributes{$PACKET_HEADER}), @mark), 0);
}

$| = 1;
$SIG{PIPE} = 'IGNORE';
open_queue();
mkdir $marker or die "cannot create the guard's marker: $!\n";
add_rules(AF_INET, 3);
add_rules(AF_INET6, 4) if $task eq 'guard-ipv6';
print "ready\n";
while (1) {
    my @readable = IO::Select->new($is_alone ? () : \*STDIN, $queue, @name_servers)->can_read;
    read_input() if grep { fileno $_ == fileno STDIN } @readable;
    read_names();
    read_packet();
    obey() while $input =~ /\n/;
}
