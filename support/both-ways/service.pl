# A server on port 80 that answers "ok" while it is sound. Its arguments say what else it does.
use IO::Socket::INET;
my ($job, $value) = @ARGV;
$| = 1;
$SIG{PIPE} = 'IGNORE';
my $broken = '/dev/shm/broken';
sub db { my $db; sleep 1 until $db = IO::Socket::INET->new('db:80'); <$db>; $db }
sub break_down { warn "error: @_\n"; mkdir $broken; sleep }

if (!fork) {
    $SIG{CHLD} = 'IGNORE';
    my $server = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1) or die $!;
    while (my $client = $server->accept) {
        next if fork;
        print $client -e $broken ? "broken\n" : "ok\n";
        print $client $_ while <$client>;
        exit;
    }
}

if ($job eq 'connect-once') {
    readline db();
    break_down 'the connection to db is lost';
} elsif ($job eq 'last-replica-connects-once') {
    readline db();
    my (undef, undef, undef, undef, @all) = gethostbyname 'web';
    break_down 'the connection to db is lost' if inet_aton($ENV{HOSTNAME}) eq (sort @all)[-1];
} elsif ($job eq 'poll') {    # Keeps the last address, as a cache of names does.
    for (my $address;; sleep 1) {
        $address = inet_aton('db') // $address // next;
        # How long one attempt hangs on Docker is chance: it depends on the age of the ARP entry.
        next if IO::Socket::INET->new(PeerAddr => inet_ntoa($address) . ':80', Timeout => 4);
        die "$!\n" if $value eq 'strictly' && $!{EHOSTUNREACH};
    }
} elsif ($job eq 'ping') {
    my $db = db();
    setsockopt $db, 6, 18, 0 + $value or die $!;    # TCP_USER_TIMEOUT
    sleep 2 while print $db "ping\n" and <$db>;
    die "$!\n";
} elsif ($job eq 'subscribe') {    # Broken while no heartbeat comes.
    for (;;) {
        my $db = db();
        setsockopt $db, 6, 18, 0 + $value or die $!;
        $SIG{ALRM} = sub { mkdir $broken };
        while (alarm(4), print $db "ping\n" and <$db>) { rmdir $broken; sleep 1 }
    }
} elsif ($job eq 'drain') {
    mkdir '/srv/lock' or die "found a stale lock\n";
    $SIG{TERM} = sub { sleep $value; rmdir '/srv/lock'; exit };
}
sleep;
