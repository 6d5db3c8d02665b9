# Plays the outside: a name server that gives its own address for each name, and a mail service on port 8025.
# It prints each mail's recipient.
use IO::Select;
use IO::Socket::INET;
my ($address) = @ARGV;
$| = 1;
$SIG{PIPE} = 'IGNORE';
my $names = IO::Socket::INET->new(LocalAddr => "$address:53", Proto => 'udp') or die $!;
my $mails = IO::Socket::INET->new(LocalAddr => "$address:8025", Listen => 512, ReuseAddr => 1) or die $!;
my $all = IO::Select->new($names, $mails);
print "ready\n";
while (1) {
  for my $socket ($all->can_read) {
    if ($socket == $names) {
      $names->recv(my $query, 512);
      my ($id, $question, $type) = $query =~ /^(..).{10}([^\0]*\0(..)..)/s or next;
      my $is_known = $question =~ /example\x04test/;
      my $answer = $is_known && $type eq "\0\1" ? pack('n n n N n a4', 0xc00c, 1, 1, 60, 4, inet_aton($address)) : '';
      $names->send($id . pack('n5', $is_known ? 0x8180 : 0x8183, 1, $answer ne '', 0, 0) . $question . $answer);
    } elsif ($socket == $mails) {
      $all->add(scalar $mails->accept);
    } else {
      sysread $socket, my $mail, 999;
      print "$1\n" if $mail =~ /^to (\S+)/;
      print $socket "sent\n";
      $all->remove($socket);
      close $socket;
    }
  }
}
