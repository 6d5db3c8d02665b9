# The files target-*.yml have every key that releases read. Add keys; never remove one.
built-in: etcd
port: 2479
node:
  debian: [etcd-server]
  user: etcd
  peer-ports: [2380]
  environment: {NUMBER: "${number}"}
  files: {etcd.yml: "name: ${node}"}
  command:
    - etcd
    - --config-file=${config}/etcd.yml
    - --data-dir=${data}/etcd
    - --listen-client-urls=http://${host}:${port}
    - --initial-cluster=${nodes:%=http://%:2380}
