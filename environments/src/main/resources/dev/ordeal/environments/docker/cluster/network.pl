#!/usr/bin/perl
# Controls and observes a node's network from the container that holds it. That container runs
# whatever happens to the node's process, so rules can be changed and probes received while the
# process is killed or paused. Needs only perl's core modules and iptables.
#
#   hold PORT WORDS...       creates the chain, then listens: sends WORDS to every TCP client and
#                            records every probe that arrives by UDP
#   rules RULE...            replaces all rules. ADDRESS=drop:N drops N of a million packets from an
#                            address, at random unless N is a million. ADDRESS=delay:MICROS:JITTER
#                            delays each packet by MICROS and up to JITTER more, and keeps their
#                            order. When a delay ends or changes, held packets are released at once;
#                            a cut drops them. ADDRESS=mute drops all packets to an address.
#   release                  removes the chain with all rules
#   send NONCE COUNT PORT ADDRESS...   sends probes and prints how many were sent to each address
#   heard NONCE PORT         prints "heard ADDRESS COUNT MICROS", with the travel time of the fastest
#                            probe, and "dropped ADDRESS PACKETS"
#   forward ADDRESS          sends TCP connections to other addresses of this node to ADDRESS
#   reset                    resets the TCP connections to other hosts, and prints a line for each
#   dns drop|pass|count      drops the queries to Docker's name server, ends that, or prints their number
#   silence                  drops all packets that leave, until the container ends
#   traffic ADDRESS...       prints "socket ADDRESS PORT ADDRESS PORT" for each TCP connection, and "tried
#                            ADDRESS COUNT" for the requests to connect since ADDRESS was first named
#   await ADDRESS PORT SECONDS         exits with 0 as soon as a connection is accepted
#
# Delays are made here, in a packet queue of our own (nfnetlink_queue), and not with `tc netem`. The
# kernel on which this was developed has no netem, so that alternative could not be tested.
use strict;
use warnings;
use IO::Socket::INET;
use IO::Socket::UNIX;
use IO::Select;
use Socket qw(MSG_DONTWAIT);

# Linux constants that perl-base does not define.
my $SO_RCVBUFFORCE    = 33;
my $AF_NETLINK        = 16;
my $NETLINK_NETFILTER = 12;
my $CLOCK_MONOTONIC   = 1;
my $CLOCK_GETTIME     = {x86_64 => 228, aarch64 => 113}->{machine()};

# Constants of nfnetlink_queue (linux/netfilter/nfnetlink_queue.h).
my $QUEUE_SUBSYSTEM = 3;
my ($PACKET, $VERDICT, $CONFIG) = (0, 1, 2);
my ($CONFIG_COMMAND, $CONFIG_COPY, $CONFIG_ROOM) = (1, 2, 3);
my ($BIND, $UNBIND, $COPY_META, $ACCEPT) = (1, 2, 1, 1);
my ($PACKET_HEADER, $VERDICT_HEADER) = (1, 2);

my $CHAIN  = 'ORDEAL';
my $HEARD  = '/run/ordeal-heard';
my $TOOL   = '/run/ordeal-iptables';
my $SOCKET = '/run/ordeal-delays';

# The exit code of the delay process if the kernel has no packet queues, and how many seconds to
# wait for its answer.
my $NO_QUEUES = 3;
my $PATIENCE  = 4;

sub machine {
    chomp(my $machine = `uname -m`);
    return $machine;
}

sub run_quietly { return system("@_ >/dev/null 2>&1") == 0 }

# Returns the variant of iptables to use. Waits for it, since the container may have just started.
sub tool {
    my $in;
    for (1 .. 10 * $PATIENCE) {
        last if open $in, '<', $TOOL;
        select undef, undef, undef, 0.1;
    }
    my $tool = $in ? <$in> : "\n";
    chomp $tool;
    die "cannot apply rules: the chain was not created\n" if $tool eq '';
    return $tool;
}

# Uses the first variant of iptables that this kernel supports.
sub make_chain {
    my $found = '';
    for my $tool ('iptables', 'iptables-legacy') {
        next unless run_quietly("$tool -w 5 -N $CHAIN") || run_quietly("$tool -w 5 -F $CHAIN");
        run_quietly("$tool -w 5 -I $_ 1 -j $CHAIN") or die "cannot add to $_\n" for 'INPUT', 'OUTPUT';
        $found = $tool;
        last;
    }
    warn "this kernel has no iptables in containers: partitions will be refused\n" if $found eq '';
    open my $out, '>', "$TOOL.new" or die "$TOOL: $!\n";
    print $out "$found\n";
    close $out;
    rename "$TOOL.new", $TOOL or die "$TOOL: $!\n";
}

sub release {
    for my $tool ('iptables', 'iptables-legacy') {
        next unless run_quietly("$tool -w 5 -F $CHAIN");
        for my $from ('INPUT', 'OUTPUT') { 1 while run_quietly("$tool -w 5 -D $from -j $CHAIN") }
        run_quietly("$tool -w 5 -X $CHAIN") or die "cannot remove the chain $CHAIN\n";
        return;
    }
}

# Returns the monotonic time, which all containers of a machine share; perl-base has no module for
# it. On unknown machines whole seconds are enough to count probes.
sub micros {
    return time * 1_000_000 if !defined $CLOCK_GETTIME;
    my $now = pack 'q q', 0, 0;
    syscall($CLOCK_GETTIME, $CLOCK_MONOTONIC, $now) == 0 or die "no clock: $!\n";
    my ($seconds, $nanos) = unpack 'q q', $now;
    return $seconds * 1_000_000 + int($nanos / 1_000);
}

sub udp_to {
    my ($address, $port) = @_;
    return IO::Socket::INET->new(Proto => 'udp', PeerAddr => $address, PeerPort => $port)
        || die "cannot send to $address: $!\n";
}

sub hold {
    my ($port, @words) = @_;
    $SIG{TERM} = sub { exit 0 };
    make_chain();
    # Without the delay process, delays would silently end, so this process must end too.
    $SIG{CHLD} = sub {
        wait;
        die "the delay process ended\n" if $? >> 8 != $NO_QUEUES;
        warn "this kernel has no packet queues in containers: delays will be refused\n";
    };
    my $told = IO::Socket::UNIX->new(Local => $SOCKET, Listen => 4) or die "$SOCKET: $!\n";
    my $delayer = fork // die "cannot fork: $!\n";
    delay_packets($told) if $delayer == 0;
    close $told;
    my $udp = IO::Socket::INET->new(Proto => 'udp', LocalAddr => '0.0.0.0', LocalPort => $port)
        or die "cannot listen on udp $port: $!\n";
    # A receive buffer for all probes of a large cluster, so that a busy machine loses none. If the
    # kernel refuses, the smaller default stays.
    setsockopt($udp, SOL_SOCKET, $SO_RCVBUFFORCE, pack('i', 4 << 20));
    open my $heard, '>', $HEARD or die "$HEARD: $!\n";
    $heard->autoflush(1);
    my $tcp = IO::Socket::INET->new(
        Proto => 'tcp', LocalAddr => '0.0.0.0', LocalPort => $port, Listen => 16, ReuseAddr => 1)
        or die "cannot listen on tcp $port: $!\n";
    my $both = IO::Select->new($udp, $tcp);
    while (1) {
        for my $ready ($both->can_read) {
            if ($ready == $udp) {
                my $peer = $udp->recv(my $probe, 100) or next;
                my ($nonce, $sent) = split / /, $probe;
                my (undef, $address) = sockaddr_in($peer);
                print $heard join(' ', $nonce, inet_ntoa($address), micros() - $sent) . "\n";
            } elsif (my $caller = $tcp->accept) {
                print $caller "@words\n";
                close $caller;
            }
        }
    }
}

# The delay process: holds the packets that the kernel queues, and releases each when it is due. Each
# delayed sender has its own queue; packets of a queue that nobody reads pass at once. A kernel
# without packet queues refuses rules with a delay.
sub delay_packets {
    my ($told) = @_;
    $SIG{CHLD} = 'DEFAULT';
    socket(my $netlink, $AF_NETLINK, SOCK_RAW, $NETLINK_NETFILTER) or exit $NO_QUEUES;
    setsockopt($netlink, SOL_SOCKET, $SO_RCVBUFFORCE, pack('i', 8 << 20));
    bind($netlink, pack('S S L L', $AF_NETLINK, 0, 0, 0)) or exit $NO_QUEUES;
    my $both = IO::Select->new($netlink, $told);
    # By queue: its delay ("MICROS JITTER", or "cut" until the rules of a cut are in force and the
    # queue is removed), the packets it holds, and when the last of them is due.
    my (%times, %held, %last);
    my $never = 9e18;
    my $hurry = 0;    # the deadline for emptying queues
    my @waiting;      # who asked to be told, and when all packets that were held then are released
    my $say = sub {
        my ($queue, $type, $kind, $data) = @_;
        my $body = pack('C C n S S', 0, 0, $queue, 4 + length $data, $kind) . $data;
        $body .= "\0" x (-length($body) % 4);
        $type |= $QUEUE_SUBSYSTEM << 8;
        send($netlink, pack('L S S L L', 16 + length $body, $type, 1, 0, 0) . $body, 0);
    };
    my $release = sub {
        my ($queue, $now) = @_;
        my $held = $held{$queue} or return;
        while (@$held && $held->[0][0] <= $now) {
            my (undef, $id) = @{shift @$held};
            $say->($queue, $VERDICT, $VERDICT_HEADER, pack('N N', $ACCEPT, $id));
        }
        delete $held{$queue} unless @$held;
    };
    my $due = sub {
        my ($queue) = @_;
        return $never if $times{$queue} eq 'cut';
        my ($least, $more) = split / /, $times{$queue};
        my $due = micros() + $least + int rand($more + 1);
        $due = $last{$queue} if ($last{$queue} // 0) > $due;
        return $last{$queue} = $due;
    };
    # Reads packets from the kernel and returns whether there were any. Packets of a queue that was
    # removed are ignored, because they can no longer be released.
    my $take = sub {
        defined recv($netlink, my $bytes, 65_536, MSG_DONTWAIT) or return 0;
        while (length $bytes >= 20) {
            my ($length, $type, $queue) = unpack 'L S x12 n', $bytes;
            last if $length < 20 || $length > length $bytes;
            my $id = number(substr $bytes, 20, $length - 20);
            substr $bytes, 0, $length + (-$length % 4), '';
            next if $type != ($QUEUE_SUBSYSTEM << 8 | $PACKET) || !defined $times{$queue};
            push @{$held{$queue}}, [$due->($queue), $id];
        }
        return 1;
    };
    my $begin = sub {
        my ($queue) = @_;
        $say->($queue, $CONFIG, $CONFIG_COMMAND, pack('C C n', $BIND, 0, 0));
        $say->($queue, $CONFIG, $CONFIG_COPY, pack('N C', 0, $COPY_META));
        $say->($queue, $CONFIG, $CONFIG_ROOM, pack('N', 65_536));    # enough for many seconds
    };
    # When a queue is removed, the kernel drops the packets that it still holds. For a cut this is
    # intended. Otherwise all packets are released first, and later ones bypass the queue. A few may
    # arrive in between; dropping them is better than letting others overtake them.
    my $end = sub {
        my ($queue) = @_;
        if ($times{$queue} ne 'cut') {
            $times{$queue} = '0 0';
            while (micros() < $hurry && $take->()) { $release->($queue, micros()) }
        }
        $say->($queue, $CONFIG, $CONFIG_COMMAND, pack('C C n', $UNBIND, 0, 0));
        delete $_->{$queue} for \(%times, %held, %last);
        1 while micros() < $hurry && $take->();
    };
    my $change = sub {
        my ($queue, $wanted) = @_;
        delete $last{$queue};
        if ($wanted eq 'cut') {
            return if !defined $times{$queue};
            $times{$queue} = 'cut';
            $_->[0] = $never for @{$held{$queue} // []};
        } elsif ($wanted =~ /\d/) {
            $release->($queue, $never);
            $begin->($queue) if !defined $times{$queue};
            $times{$queue} = $wanted;
        } else {
            $release->($queue, $never) if $times{$queue} ne 'cut';
            $end->($queue);
        }
    };
    while (1) {
        my @first = (@waiting, map { $_->[0] } values %held);
        my ($next) = sort { $a <=> $b } grep { $_ < $never } map { $_->[0] } @first;
        my $patience = defined $next ? ($next - micros()) / 1e6 : undef;
        for my $ready ($both->can_read(defined $patience && $patience < 0 ? 0 : $patience)) {
            if ($ready == $netlink) {
                for (1 .. 100) { $take->() or last }
            } elsif (my $teller = $told->accept) {
                my @lines = <$teller>;
                $hurry = micros() + 500_000;
                if ("@lines" eq "release\n") {
                    1 while micros() < $hurry && $take->();
                    my ($last) = sort { $b <=> $a } 0, grep { $_ < $never } values %last;
                    push @waiting, [$last, $teller];
                    next;
                }
                my %wanted = map { /^(\d+) (.+)$/ } @lines;
                my %before = %times;
                for my $queue (keys %{{%before, %wanted}}) {
                    my $wanted = $wanted{$queue} // '';
                    $change->($queue, $wanted) if $wanted ne ($before{$queue} // '');
                }
                print $teller "done\n", map { "$_ $before{$_}\n" } keys %before;
            }
        }
        my $now = micros();
        $release->($_, $now) for keys %held;
        print {$_->[1]} "done\n" for grep { $_->[0] <= $now } @waiting;
        @waiting = grep { $_->[0] > $now } @waiting;
    }
}

# Returns the id that the kernel gave to a packet.
sub number {
    my ($attributes) = @_;
    while (length $attributes >= 8) {
        my ($length, $kind, $number) = unpack 'S S N', $attributes;
        return $number if $kind == $PACKET_HEADER;
        substr $attributes, 0, $length + (-$length % 4), '';
    }
    return 0;
}

# Sends lines to the delay process and returns its answer; returns nothing if there is no such process,
# because this kernel has no packet queues.
sub ask_delayer {
    my $delayer = IO::Socket::UNIX->new(Peer => $SOCKET) or return;
    print $delayer @_;
    $delayer->shutdown(1);
    my @answer = IO::Select->new($delayer)->can_read($PATIENCE) ? <$delayer> : ();
    die "the delay process does not answer\n" if !@answer;
    return @answer;
}

# Sends the delay of each queue to the delay process, with "cut" for queues that must release nothing
# because a cut follows. All other queues end. Returns the previous delays, so that they can be restored.
sub set_delays {
    my ($done, @before) = ask_delayer(@_);
    die "this kernel has no packet queues in containers\n" if !$done && grep { !/cut$/ } @_;
    return @before;
}

# Replaces all rules in one transaction of iptables-restore, so that the kernel applies either the old
# ones or the new ones. The delay process is told first: then a delay covers its rule's first packet,
# and held packets leave before others can bypass the queue. Queues of cut links are removed last.
sub rules {
    my $tool = tool();
    my (@lines, @delays);
    for (@_) {
        my ($from, $rule) = split /=/;
        my ($network, $host) = unpack 'n n', inet_aton($from);
        my $queue = (($network << 8) + $host) % 65_536;    # unique among the engine's usual networks
        if ($rule eq 'mute') {
            push @lines, "-A $CHAIN -d $from -j DROP\n";
        } elsif ($rule =~ /^drop:(\d+)$/) {
            my $chance = $1 >= 1_000_000
                ? '' : sprintf '-m statistic --mode random --probability %.6f ', $1 / 1e6;
            push @lines, "-A $CHAIN -s $from $chance-j DROP\n";
            push @delays, "$queue cut\n" if !$chance;
        } elsif ($rule =~ /^delay:(\d+):(\d+)$/) {
            die "no delays: the clock of this type of machine is unknown\n" if !defined $CLOCK_GETTIME;
            push @lines, "-A $CHAIN -s $from -j NFQUEUE --queue-num $queue --queue-bypass\n";
            push @delays, "$queue $1 $2\n";
        } else {
            die "unknown rule: $_\n";
        }
    }
    my @before = set_delays(@delays);
    my $laid = open my $restore, '|-', "$tool-restore -w 5 --noflush";
    if ($laid) {
        print $restore "*filter\n:$CHAIN - [0:0]\n", @lines, "COMMIT\n";
        $laid = close $restore;
    }
    if ($laid) {
        set_delays(grep { !/cut$/ } @delays) if grep { /cut$/ } @delays;
        return;
    }
    set_delays(@before);
    die "$tool-restore refused the rules\n";
}

# Pauses between probes, so that no full queue loses them.
sub send_one {
    my ($socket, $nonce) = @_;
    select undef, undef, undef, 0.001;
    return defined $socket->send("$nonce " . micros());
}

sub send_probes {
    my ($nonce, $count, $port, @addresses) = @_;
    for my $address (@addresses) {
        my $socket = udp_to($address, $port);
        my $sent = grep { send_one($socket, $nonce) } 1 .. $count;
        print "sent $address $sent\n";
    }
}

# Waits until the delay process has released all packets that it holds now. Then sends a probe to
# ourselves, which joins the end of the listener's queue. Once it is recorded, all earlier probes are
# too, however busy the machine is.
sub catch_up {
    my ($port) = @_;
    ask_delayer("release\n");
    my $last = "last-$$-" . time;
    udp_to('127.0.0.1', $port)->send("$last " . micros());
    for (1 .. 300) {
        open my $in, '<', $HEARD or die "$HEARD: $!\n";
        while (<$in>) { return if /^\Q$last\E / }
        select undef, undef, undef, 0.01;
    }
    die "the listener does not receive probes from its own node\n";
}

sub heard {
    my ($nonce, $port) = @_;
    catch_up($port);
    open my $in, '<', $HEARD or die "$HEARD: $!\n";
    my (%count, %fastest);
    while (<$in>) {
        next unless /^\Q$nonce\E (\S+) (-?\d+)$/;
        $count{$1}++;
        $fastest{$1} = $2 if !defined $fastest{$1} || $2 < $fastest{$1};
    }
    print "heard $_ $count{$_} $fastest{$_}\n" for sort keys %count;
    my $tool = tool();
    for (`$tool -w 5 -nvxL $CHAIN`) {
        print "dropped $2 $1\n" if /^\s*(\d+)\s+\d+\s+DROP\s.*\s(\d+\.\d+\.\d+\.\d+)\s+0\.0\.0\.0\/0/;
    }
}

# Ports that an engine publishes lead to another address of the node if its network spans several
# machines. The node's process listens on ADDRESS only.
sub forward {
    my ($address) = @_;
    run_quietly(tool() . " -w 5 -t nat -A PREROUTING -p tcp ! -d $address -j DNAT --to-destination $address")
        or die "this kernel cannot forward ports in containers\n";
}

sub reset_connections {
    exec qw(ss -KHtn state established not dst 127.0.0.0/8 and not dst [::1]) or die "ss: $!\n";
}

sub dns {
    my ($verb) = @_;
    my $rule = 'INPUT -d 127.0.0.11 -j DROP';
    for my $tool (qw(iptables-nft iptables-legacy)) {
        return if $verb eq 'drop' && run_quietly("$tool -w 5 -I $rule");
        return if $verb eq 'pass' && run_quietly("$tool -w 5 -D $rule");
        print map { /^\s*(\d+).* DROP .* 127\.0\.0\.11\b/ ? "$1\n" : () } `$tool -w 5 -nvxL INPUT` if $verb eq 'count';
    }
    die "this kernel has no packet rules in containers\n" if $verb eq 'drop';
}

sub silence {
    run_quietly("$_ -w 5 -I OUTPUT ! -o lo -j DROP") and return for qw(iptables-nft iptables-legacy);
    die "this kernel has no packet rules in containers\n";
}

sub traffic {
    my $end = qr/(\d+\.\d+\.\d+\.\d+)\]?(?:%\w+)?:(\d+)/;
    print map { /$end\s+(?:\[::ffff:)?$end/ ? "socket $1 $2 $3 $4\n" : () } `ss -Htn state established`;
    for my $tool (qw(iptables-nft iptables-legacy)) {
        my @rules = map { "OUTPUT -p tcp --syn -d $_" } @_;
        next if grep { !run_quietly("$tool -w 5 -C $_") && !run_quietly("$tool -w 5 -A $_") } @rules;
        print map { /^\s*(\d+).* (\S+)\s+tcp flags/ ? "tried $2 $1\n" : () } `$tool -w 5 -nvxL OUTPUT`;
        return;
    }
    die "this kernel has no packet rules in containers\n";
}

sub await {
    my ($address, $port, $seconds) = @_;
    my $deadline = time + $seconds;
    while (time <= $deadline) {
        exit 0 if IO::Socket::INET->new(
            Proto => 'tcp', PeerAddr => $address, PeerPort => $port, Timeout => 1);
        select undef, undef, undef, 0.05;
    }
    die "nothing accepts a connection on $address:$port\n";
}

$SIG{PIPE} = 'IGNORE';    # the other side may be gone
my ($verb, @rest) = @ARGV;
my %verbs = (
    hold => \&hold, rules => \&rules, send => \&send_probes, heard => \&heard, await => \&await,
    forward => \&forward, release => \&release, reset => \&reset_connections, dns => \&dns,
    silence => \&silence, traffic => \&traffic);
($verbs{$verb // ''} || die "usage: ordeal-network hold|rules|send|heard|forward|await|release|reset|dns|silence|traffic ...\n")->(@rest);
