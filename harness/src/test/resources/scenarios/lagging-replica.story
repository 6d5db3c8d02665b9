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
  0.100000  nemesis  start-partition n1 deaf to n2 n3; n2 deaf to n1; n3 deaf to n1
  0.350000  nemesis  start-partition n1 deaf to n2 n3; n2 deaf to n1; n3 deaf to n1: observed
  0.500000  client 1 invoke write k0 1 on n2
  0.503913  client 1 ok write k0 1
  0.600000  client 1 invoke write k1 2 on n2
  0.605386  client 1 ok write k1 2
  0.700000  client 1 invoke write k0 3 on n2
  0.704897  client 1 ok write k0 3
  0.800000  client 1 invoke write k1 4 on n2
  0.804793  client 1 ok write k1 4
  1.500000  nemesis  stop-partition n1 deaf to n2 n3; n2 deaf to n1; n3 deaf to n1
  1.500344  n1       p0 follows 1.n3
  1.502166  n1       p0 learns slots 2 to 5
  1.750000  nemesis  stop-partition n1 deaf to n2 n3; n2 deaf to n1; n3 deaf to n1: observed
  2.000000  client 0 invoke read k0 null on n1
  2.003667  client 0 ok read k0 3
  3.001000  client 1 invoke read k0 null on n2
  3.001000  client 2 invoke read k1 null on n3
  3.003806  client 2 ok read k1 4
  3.003948  client 1 ok read k0 3
