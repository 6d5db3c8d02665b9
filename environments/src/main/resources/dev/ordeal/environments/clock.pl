#!/usr/bin/perl
# Sets the time of day wrong for the programs of a node. Their time is as far ahead as the node's file says:
# clock.c, which is preloaded into them, reads it, and describes the file.
#
#   create NODE...           creates the files of these nodes, with the right time
#   set NODE NANOS PATIENCE  sets how far the time is ahead, or behind if negative. Prints "old" and the name of
#                            each program that had read the time before and has read it again, as soon as there
#                            is one. After PATIENCE seconds without one, it prints "new" and the names of other
#                            programs that have read it, such as health checks
use strict;
use warnings;

my $DIRECTORY = $ENV{CLOCKS} // '/clocks';
my $ENTRY = 24;         # the size of the header, and of the entry of each program
my $PROGRAMS = 32767;

sub create {
    umask 0;    # Programs of any user write to their node's file.
    for my $node (@_) {
        open my $file, '>:raw', "$DIRECTORY/$node" or die "$node: $!\n";
        truncate $file, $ENTRY * (1 + $PROGRAMS) or die "$node: $!\n";
    }
}

sub header {
    my ($file) = @_;
    sysseek $file, 0, 0;
    sysread $file, my $header, $ENTRY;
    return unpack 'q q q', $header;
}

# Returns the names of the programs that have read the time since this change, among these entries.
sub readers {
    my ($file, $change, $first, $end) = @_;
    $end = $PROGRAMS if $end > $PROGRAMS;
    return if $first >= $end;
    sysseek $file, $ENTRY * (1 + $first), 0;
    sysread $file, my $content, $ENTRY * ($end - $first);
    my %names;
    while ($content) {
        my ($last, $name) = unpack 'q Z16', substr $content, 0, $ENTRY, '';
        $names{$name} = 1 if $last == $change;
    }
    return sort keys %names;
}

sub set {
    my ($node, $nanos, $patience) = @_;
    open my $file, '+<:raw', "$DIRECTORY/$node" or die "$node: $!\n";
    my (undef, $change, $programs) = header($file);
    $change++;
    # A program that sees the new number must also see the new time.
    for my $part ([0, $nanos], [8, $change]) {
        sysseek $file, $part->[0], 0;
        syswrite $file, pack 'q', $part->[1];
    }
    for (0 .. $patience * 100) {
        my @readers = readers($file, $change, 0, $programs);
        print "old $_\n" for @readers;
        return if @readers;
        select undef, undef, undef, 0.01;
    }
    print "new $_\n" for readers($file, $change, $programs, (header($file))[2]);
}

my %COMMANDS = (create => \&create, set => \&set);
my $command = $COMMANDS{shift @ARGV // ''} // die "usage: clock.pl create|set ...\n";
$command->(@ARGV);
