# Build the image first: docker build -t ordeal/etcd-walk samples/compose
built-in: etcd
node:
  image: ordeal/etcd-walk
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
