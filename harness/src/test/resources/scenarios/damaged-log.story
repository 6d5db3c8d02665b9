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
  0.100000  client 0 invoke write k0 1 on n1
  0.103784  client 0 ok write k0 1
  0.300000  client 1 invoke write k0 2 on n2
  0.305127  client 1 ok write k0 2
  0.500000  n3       process 1 ends: it is killed, to flip a bit of its data
  0.500000  n3       all that was written was forced
  0.500000  n3       process 2 starts
  0.500000  n3       process 2 ends: log refused: wal-0000000001.log at offset 2560: a frame is corrupt (frame 5); nothing was changed; a promise may be lost, so this node must not vote again. Do not restore a backup, because it lacks later promises and writes. The other nodes continue without this one
  0.500000  n3       all that was written was forced
  0.500000  nemesis  start-disk {"kind":"flip","nodes":["n3"]}
  0.500000  nemesis  start-disk {"kind":"flip","nodes":["n3"]}: observed
  0.917266  n2       p0 promises 2.n2
  0.919198  n1       p0 promises 2.n2
  0.922488  n2       p0 leads at 2.n2
  0.923761  n1       p0 follows 2.n2
  1.500000  client 0 invoke write k0 3 on n1
  1.506590  client 0 ok write k0 3
  3.000000  nemesis  stop-disk {"kind":"flip","nodes":["n3"]}
  3.000000  n3       process 3 starts
  3.007999  n3       recovered 9 records, format 4
  3.007999  n3       p0 promises 1.n3
  3.100354  n3       p0 follows 2.n2
  3.101763  n3       p0 learns slots 3 to 5
  3.120000  nemesis  stop-disk {"kind":"flip","nodes":["n3"]}: observed
  4.000000  client 2 invoke read k0 null on n3
  4.002981  client 2 ok read k0 3
  5.001000  client 1 invoke read k0 null on n2
  5.002492  client 1 ok read k0 3
