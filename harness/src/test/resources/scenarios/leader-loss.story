 -0.805000  n1       process 1 starts
 -0.805000  n2       process 1 starts
 -0.805000  n3       process 1 starts
 -0.803129  n1       recovered 0 records, format 4
 -0.801651  n2       recovered 0 records, format 4
 -0.800405  n3       recovered 0 records, format 4
 -0.120297  n3       p0 promises 1.n3
 -0.118261  n1       p0 promises 1.n3
 -0.117672  n2       p0 promises 1.n3
 -0.116502  n3       p0 leads at 1.n3
 -0.116148  n1       p0 follows 1.n3
 -0.115752  n2       p0 follows 1.n3
  0.100000  client 1 invoke write k0 1 on n2
  0.103572  client 1 ok write k0 1
  0.500000  n3       process 1 ends: it is killed
  0.500000  n3       all that was written was forced
  0.500000  nemesis  start-kill n3
  0.501000  nemesis  start-kill n3: observed
  1.001642  n1       p0 promises 2.n1
  1.003069  n2       p0 promises 2.n1
  1.006943  n1       p0 leads at 2.n1
  1.007914  n2       p0 follows 2.n1
  2.000000  client 0 invoke read k0 null on n1
  2.003670  client 0 ok read k0 1
  3.000000  nemesis  stop-kill n3
  3.000000  n3       process 2 starts
  3.006479  n3       recovered 7 records, format 4
  3.006479  n3       p0 promises 1.n3
  3.099982  n3       p0 follows 2.n1
  3.100000  nemesis  stop-kill n3: observed
  3.101362  n3       p0 learns slots 2 to 3
  4.001000  client 1 invoke read k0 null on n2
  4.004316  client 1 ok read k0 1
