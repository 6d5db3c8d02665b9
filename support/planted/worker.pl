# Works through the files /queue/*.job, and adds a line to /queue/done for each. A kill loses a job
# with the argument "planted", and repeats one with "repeating". The jobs around a fault come faster
# than the worker does them, so a kill always finds it at work.
my ($variant) = @ARGV;
open my $done, '+>>', '/queue/done' or die $!;
seek $done, 0, 0;
my %finished = map { $_ => 1 } <$done>;
while (1) {
  my @jobs = glob '/queue/*.job';
  for my $job (@jobs) {
    unlink $job if $variant eq 'planted';
    syswrite $done, "$job\n" if $variant eq 'repeating';
    select undef, undef, undef, 0.5;
    syswrite $done, "$job\n" if $variant ne 'repeating' && !$finished{"$job\n"};
    unlink $job;
  }
  select undef, undef, undef, 0.2 unless @jobs;
}
