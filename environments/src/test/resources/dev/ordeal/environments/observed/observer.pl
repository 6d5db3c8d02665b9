#!/usr/bin/perl
# A node that tells what a fault does to it. It shares no code with the harness, which collects its own
# evidence in other ways. Runs as two programs, each of which answers one line a connection:
#
#   links CONFIG   sends each peer 20 beats a second, and says which beats of others have arrived
#     SEEN PEER MICROS ... -> of the beats that each peer sent since a time by its own clock:
#                "PEER ARRIVED LOST CHANGED FASTEST"
#     NOW     -> the time in microseconds by the clock of this machine
#   files CONFIG DATA   writes files
#     FORCE N -> appends a number and forces it to disk; "ok MICROS", or "no REASON"
#     HAS N   -> whether that number is in the file: "yes" or "no"
#     LEAVE N -> writes a file without forcing it
#     LEFT N  -> whether that file still has its content: "ok" or "gone"
#     FOUND   -> how many files this program found when it started
#     TAKE    -> whether the disk takes a larger file: "ok", or "no REASON"
#     ENDED   -> whether it was asked to end since the last such question: "yes" or "no"
#     VERSION -> that of its configuration
#     AHEAD   -> by how many milliseconds the time of day that libc gives is ahead of the kernel's
#
# Both answer WHO with a number that is new after each start.
use strict;
use warnings;
use IO::Handle;
use IO::Select;
use IO::Socket::INET;
use Socket qw(MSG_DONTWAIT);

my $PAUSE = 0.05;      # seconds between two beats
my $KEPT  = 1_000;     # beats remembered of each peer

my ($role, $config, $data) = @ARGV;
my (%is, %peers);
open my $in, '<', $config or die "$config: $!\n";
while (<$in>) {
    my ($key, $value, $host, $port) = split;
    if ($key eq 'peer') { $peers{$value} = [$host, $port] }
    else                { $is{$key} = $value }
}
$SIG{PIPE} = 'IGNORE';

# Returns the time of one of the kernel's clocks; perl-base has no module for it.
sub micros_of {
    my ($clock) = @_;
    my $now = pack 'q q', 0, 0;
    syscall($is{clock}, $clock, $now) == 0 or die "no clock: $!\n";
    my ($seconds, $nanos) = unpack 'q q', $now;
    return $seconds * 1_000_000 + int($nanos / 1_000);
}

# Returns the monotonic time, which all processes of this machine share.
sub micros { return micros_of(1) }

# libc's time has whole seconds, so this waits for the next one.
sub ahead {
    my $second = time;
    select undef, undef, undef, 0.001 while time == $second;
    my $now = time;
    return int($now * 1_000 - micros_of(0) / 1_000);
}

my $who = micros();
my $asked = time;    # the time of the last question

sub listen_on {
    my ($port) = @_;
    return IO::Socket::INET->new(
        Proto => 'tcp', LocalAddr => $is{bind}, LocalPort => $port, Listen => 64, ReuseAddr => 1)
        || die "port $port: $!\n";
}

sub serve {
    my ($listener, $answer) = @_;
    my $caller = $listener->accept or return;
    my $line = <$caller> // '';
    $line =~ s/\s+$//;
    $asked = time;
    print $caller $line eq 'WHO' ? "$who\n" : $answer->(split / /, $line);
    close $caller;
}

# Sends the beats, in a process of its own, since a link that is cut can hold it up for a second.
sub beat {
    my ($parent) = @_;
    my (%sockets, $number);
    while (getppid == $parent) {
        $number++;
        for my $peer (sort keys %peers) {
            my ($host, $port) = @{$peers{$peer}};
            my $socket = $sockets{$peer} //= IO::Socket::INET->new(
                Proto => $is{protocol}, PeerAddr => $host, PeerPort => $port, Timeout => 1) or next;
            my $beat = join ' ', $is{node}, $number, micros();
            my $sent = syswrite $socket, $beat . ' ' . unpack('%32C*', $beat) . "\n";
            delete $sockets{$peer} if !$sent && $is{protocol} eq 'tcp';
        }
        select undef, undef, undef, $PAUSE;
    }
    exit 0;
}

my %arrived;    # by peer: [number, sent, travelled], or [0, sent, 0] for a beat with other bytes

sub take {
    my ($line, $peer) = @_;
    my $now = micros();
    if ($line =~ /^((\w+) (\d+) (\d+)) (\d+)$/ && unpack('%32C*', $1) == $5) {
        $peer = $2;
        push @{$arrived{$peer}}, [$3, $4, $now - $4];
    } elsif ($peer && $arrived{$peer}) {
        push @{$arrived{$peer}}, [0, $arrived{$peer}[-1][1], 0];    # sent after the one before
    }
    splice @{$arrived{$peer}}, 0, $KEPT / 2 if $peer && @{$arrived{$peer}} > $KEPT;
    return $peer;
}

sub seen {
    my %since = @_;
    my $answer = '';
    for my $peer (sort keys %peers) {
        my $all = $arrived{$peer} // [];
        my $first = @$all;
        $first-- while $first && $all->[$first - 1][1] >= $since{$peer};
        my @beats = @$all[$first .. $#$all];
        my @whole = grep { $_->[0] } @beats;
        my ($fastest) = sort { $a <=> $b } map { $_->[2] } @whole;
        my $sent = @whole ? $whole[-1][0] - $whole[0][0] + 1 : 0;
        $answer .= join(' ', $peer, scalar @whole, $sent - @whole, @beats - @whole, $fastest // -1) . "\n";
    }
    return $answer;
}

sub links {
    my $clients = listen_on($is{links});
    my $peers = $is{protocol} eq 'tcp' ? listen_on($is{beats})
        : IO::Socket::INET->new(Proto => 'udp', LocalAddr => $is{bind}, LocalPort => $is{beats})
        || die "beats: $!\n";
    my $parent = $$;
    (fork // die "cannot fork: $!\n") or beat($parent);
    my $select = IO::Select->new($clients, $peers);
    my (%rest, %name);
    while (1) {
        # All beats that have arrived are read before a client is told about them.
        for my $ready (sort { ($a == $clients) <=> ($b == $clients) } $select->can_read) {
            if ($ready == $clients) {
                serve($clients, sub {
                    my ($question, @rest) = @_;
                    return $question eq 'SEEN' ? seen(@rest) : $question eq 'NOW' ? micros() . "\n" : "what?\n";
                });
            } elsif ($ready == $peers && $is{protocol} eq 'tcp') {
                $select->add($peers->accept // next);
            } elsif ($ready == $peers) {
                while (defined $peers->recv(my $beat, 200, MSG_DONTWAIT)) { take($beat =~ s/\n//r) }
            } elsif (sysread $ready, my $bytes, 65_536) {
                my @lines = split /\n/, ($rest{$ready} // '') . $bytes, -1;
                $rest{$ready} = pop @lines;
                $name{$ready} = take($_, $name{$ready}) for @lines;
            } else {
                delete $_->{$ready} for \(%rest, %name);
                $select->remove($ready);
                close $ready;
            }
        }
    }
}

# Returns the last part of a file.
sub content {
    my ($file) = @_;
    open my $from, '<', "$data/$file" or return '';
    seek $from, -100_000, 2;
    local $/;
    return <$from> // '';
}

sub put {
    my ($mode, $file, $text, $force) = @_;
    my $begun = micros();
    open my $out, $mode, "$data/$file" or return "no $!\n";
    $out->autoflush(1);
    print $out $text or return "no $!\n";
    !$force || $out->sync or return "no $!\n";
    close $out or return "no $!\n";
    return 'ok ' . (micros() - $begun) . "\n";
}

sub files {
    my $found = () = glob "$data/*";
    $SIG{TERM} = sub { put('>', 'ended', "yes\n", 1); exit 0 };
    my %answers = (
        FORCE => sub { put('>>', 'forced', "$_[0]\n", 1) },
        VERSION => sub { "$is{version}\n" },
        HAS   => sub { content('forced') =~ /^$_[0]$/m ? "yes\n" : "no\n" },
        LEAVE => sub { put('>', "left.$_[0]", "$_[0]\n", 0) },
        LEFT  => sub { content("left.$_[0]") eq "$_[0]\n" ? "ok\n" : "gone\n" },
        FOUND => sub { "$found\n" },
        AHEAD => sub { ahead() . "\n" },
        TAKE  => sub { my $taken = put('>', 'large', 'x' x 200_000, 0); unlink "$data/large"; $taken },
        ENDED => sub { my $ended = content('ended'); unlink "$data/ended"; $ended || "no\n" });
    my $clients = listen_on($is{files});
    while (1) {
        serve($clients, sub {
            my ($question, $of) = @_;
            my $answer = $answers{$question // ''} // return "what?\n";
            return $answer->($of);
        });
    }
}

$role eq 'links' ? links() : files();
