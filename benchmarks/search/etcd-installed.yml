# The installed etcd, to compare with etcd-image.yml. Give each as the parameter `system` of ProgramBenchmark.walk.
built-in: etcd
node:
  peer-ports: [2380]
  command:
    - etcd
    - --name=${node}
    - --data-dir=${data}/etcd
    - --listen-client-urls=http://${host}:${port}
    - --advertise-client-urls=http://${host}:${port}
    - --listen-peer-urls=http://${host}:2380
    - --initial-advertise-peer-urls=http://${node}:2380
    - --initial-cluster=${nodes:%=http://%:2380}
