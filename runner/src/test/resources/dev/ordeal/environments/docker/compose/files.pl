# A store over HTTP with a file for each key in /data. It also logs its start and each write in the
# files that follow its port on the command line.
use strict;
use warnings;
use IO::Socket::INET;

my ($port, @logs) = @ARGV;
sub note { for my $log (@logs) { open my $out, '>>', $log or die "$log: $!\n"; print $out "@_\n" } }
$SIG{INT} = sub { exit 42 };
$SIG{PIPE} = 'IGNORE';
note('started');
my $server = IO::Socket::INET->new(LocalPort => $port, Listen => 16, ReuseAddr => 1) or die "$!\n";
while (my $client = $server->accept) {
    my ($key, $value) = (<$client> // '') =~ m{^\w+ /([^/ ]+)/?(\S*)} or next;
    while (<$client>) { last if /^\r$/ }
    if ($value ne '') {
        open my $out, '>', "/data/$key.$port" or die "$!\n";
        print $out $value;
        close $out;
        rename "/data/$key.$port", "/data/$key";
        note($key);
    }
    my $found = open my $in, '<', "/data/$key";
    my $body = $found ? <$in> : '';
    printf $client "HTTP/1.1 %d X\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s",
        $found ? 200 : 404, length $body, $body;
}
