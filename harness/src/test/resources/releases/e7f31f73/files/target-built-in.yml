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
    - --log-outputs=${folder}/etcd.log
upgrade:
  command: [etcd-next, "--data-dir=${data}/etcd"]
  rollback: true
maintenance:
  compact: {request: POST /compact, headers: {Accept: text/plain}, body: all, ok: 200}
  defragment: {command: [etcdctl, defrag, "${host}", "${port}"]}
members:
  change: {command: [members, "${host}", "${members}", "${change}"]}
  join: [--initial-cluster-state=existing]
  start-first: false
