# Works through the files /queue/*.job, and adds a line to /queue/done for each. A kill loses a job
# with the argument "planted", and repeats one with "repeating".
my ($variant) = @ARGV;
open my $done, '+>>', '/queue/done' or die $!;
seek $done, 0, 0;
my %finished = map { $_ => 1 } <$done>;
while (1) {
  for my $job (glob '/queue/*.job') {
    unlink $job if $variant eq 'planted';
    syswrite $done, "$job\n" if $variant eq 'repeating';
    select undef, undef, undef, 0.4;
    syswrite $done, "$job\n" if $variant ne 'repeating' && !$finished{"$job\n"};
    unlink $job;
  }
  select undef, undef, undef, 0.2;
}
