# Finds what a call is about where its own bytes do not say so: the SQL of a prepared statement, and the path
# of a request in HTTP/2. Each function gets a hash of the connection, in which it keeps what it has seen.
package CallNames;
use strict;
use warnings;
use Exporter 'import';
our @EXPORT_OK = qw(http_2_path name_of learn_from_reply);

my $NAME_BYTES   = 1024;
my $MOST_ENTRIES = 2000;    # statements or headers of one connection

# The head of a frame of HTTP/2 with data or headers, and the characters that HPACK writes in 5 to 8 bits.
my $HTTP_2_FRAME = qr{\A\0[\0-\x40].[\0\1].\0\0.[^\0]}s;
my %HUFFMAN;
my ($code, $bits) = (0, 5);
for ('012aceiost', ' %-./3456789=A_bdfghlmnpru', ':BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz', '&*,;XZ') {
    $HUFFMAN{sprintf '%0*b', $bits, $code++} = $_ for split //;
    ($code, $bits) = (2 * $code, $bits + 1);
}
my $HUFFMAN_CODE = join '|', keys %HUFFMAN;

# Follows the prepared statements of PostgreSQL. Returns the first statement that a call runs after any BEGIN,
# as a plain query, or nothing if it binds none.
sub postgres_statement {
    my ($it, $data) = @_;
    my (@run, $binds);
    for (my $at = 0; substr($data, $at, 5) =~ /\A([BCDEHPQS])(\0...)/s;) {
        my ($type, $length) = ($1, unpack 'N', $2);
        last if $length < 4;
        my ($first, $second) = split /\0/, substr($data, $at + 5, $length - 4) . "\0\0", 3;
        remember($it, $first, $second) if $type eq 'P';
        push @run, $first if $type eq 'Q';
        if ($type eq 'B') {
            $binds++;
            push @run, $it->{statements}{$second};
            $it->{unknown} = $second if @run == 1 && !defined $run[0];
        }
        last if ($at += 1 + $length) >= length $data;
    }
    return unless $binds;
    delete $it->{unknown} if @run > 1;
    shift @run while @run > 1 && ($run[0] // '') =~ /\A(?:BEGIN|SAVEPOINT)/i;
    return defined $run[0] ? "Q\0\0\0\0$run[0]\0" : "\0" x length $data;
}

sub remember {
    my ($it, $name, $statement) = @_;
    $it->{statements} = {} if keys %{$it->{statements}} >= $MOST_ENTRIES;
    $it->{statements}{$name} = substr($statement, 0, $NAME_BYTES);
}

# Takes a number of HPACK off a block of headers. It begins in the last bits of a byte.
sub take_number {
    my ($block, $mask) = @_;
    my $number = ord(substr($$block, 0, 1, '')) & $mask;
    return $number if $number < $mask;
    for my $shift (0, 7, 14, 21) {
        my $byte = ord substr($$block, 0, 1, '');
        $number += ($byte & 0x7f) << $shift;
        last if $byte < 0x80;
    }
    return $number;
}

sub take_text {
    my ($block) = @_;
    my $is_packed = ord($$block) & 0x80;
    my $length = take_number($block, 0x7f);
    my $text = substr($$block, 0, $length, '');
    return $is_packed ? join '', @HUFFMAN{unpack('B*', $text) =~ /\G($HUFFMAN_CODE)/g} : $text;
}

# Returns the path in a block of headers. The table of a connection has the path or nothing for each of its
# entries, the newest first, so it needs none from before this program began.
sub path_in {
    my ($table, $block) = @_;
    my $path;
    while (length $block) {
        my $first = ord $block;
        my $index = take_number(\$block, $first & 0x80 ? 0x7f : $first & 0x40 ? 0x3f : $first & 0x20 ? 0x1f : 0x0f);
        next if $first >> 5 == 1;
        my $value = $index > 61 ? $table->[$index - 62] : $index == 4 || $index == 5 ? '/' : undef;
        unless ($first & 0x80) {
            $value = '/' if !$index && take_text(\$block) eq ':path';
            my $text = take_text(\$block);
            $value &&= $text;
            unshift @$table, $value if $first & 0x40;
            splice @$table, $MOST_ENTRIES if @$table > $MOST_ENTRIES;
        }
        $path //= $value;
    }
    return $path;
}

# Follows what a client sends in HTTP/2, and returns the path of the first request that begins in it.
sub http_2_path {
    my ($it, $data) = @_;
    $it->{headers} //= [] if $data =~ s{\APRI \* HTTP/2\.0\r\n\r\nSM\r\n\r\n}{} || $data =~ $HTTP_2_FRAME;
    return unless $it->{headers};
    my ($at, @paths) = ($it->{rest_of_frame} // 0);
    while ($at + 9 <= length $data) {
        my ($word, $flags) = unpack "x$at N C", $data;
        my $frame = substr($data, $at + 9, $word >> 8);
        $at += 9 + ($word >> 8);
        next if ($word & 0xff) != 1;
        $frame = substr($frame, 1, length($frame) - 1 - ord $frame) if $flags & 0x08 && length $frame;
        substr($frame, 0, 5, '') if $flags & 0x20;
        push @paths, path_in($it->{headers}, $frame) // ();
    }
    $it->{rest_of_frame} = $at > length $data ? $at - length $data : 0;
    return $paths[0];
}

# Returns the bytes by which a call is named. A prepared statement of PostgreSQL or MySQL gets its SQL.
sub name_of {
    my ($it, $data) = @_;
    delete @$it{qw(unknown preparing)};
    $it->{preparing} = $1 if $data =~ /\A...\0\x16(.*)/s;
    return "\0\0\0\0\3$it->{statements}{$1}" if $data =~ /\A...\0\x17(....)/s && $it->{statements}{$1};
    return substr(postgres_statement($it, $data) // $data, 0, $NAME_BYTES);
}

# MySQL's reply has the number of a new statement. That of PostgreSQL shows if one that was prepared
# before this program began is empty or concerns a transaction.
sub learn_from_reply {
    my ($it, $data) = @_;
    my ($unknown, $preparing) = delete @$it{qw(unknown preparing)};
    remember($it, $1, $preparing) if defined $preparing && $data =~ /\A...\x01\0(....)/s;
    remember($it, $unknown, $1 // '')
        if defined $unknown && $data =~ /\A2\0{3}\x04(?:n\0{3}\x04)?(?:I\0{3}\x04|C\0{3}.(BEGIN|COMMIT|ROLLBACK)\0)/s;
}

1;
