# Garage, an object store with quorums and no leader. With mode=dangerous, one node is a quorum.
settings: {mode: consistent}
promises: regular
port: 3900
nodes: 3
# With these settings, SQLite may lose the last writes in a loss of power.
survives: {faults: [kill, partition, pause, delay]}
program:
  command: [python3, -S, client.py, "${host}:${port}", "${key-id}", "${secret}"]
  functions: [read, write]
node:
  image: ordeal-samples/garage
  peer-ports: [3901]
  command: [garage, -c, "${config}/garage.toml", server]
  files:
    garage.toml: |
      metadata_dir = "${data}/meta"
      data_dir = "${data}/data"
      db_engine = "sqlite"
      metadata_fsync = true
      replication_factor = 3
      consistency_mode = "${mode}"
      rpc_bind_addr = "${host}:3901"
      rpc_public_addr = "${host}:3901"
      rpc_secret = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
      s3_api = {s3_region = "garage", api_bind_addr = "${host}:${port}"}
      admin = {api_bind_addr = "${host}:3903", admin_token = "test"}
form:
  - {request: "GET /v2/GetNodeInfo?node=self", port: 3903, headers: &admin {Authorization: Bearer test},
     keep: {first-id: &id {pattern: '"nodeId": *"(\w+)"'}}}
  - {request: "GET /v2/GetNodeInfo?node=self", port: 3903, headers: *admin, on: all, keep: {id: *id}}
  - {request: POST /v2/ConnectClusterNodes, port: 3903, headers: *admin, on: others,
     json: ["${first-id}@n1:3901"], ok: {status: 200, json: {/0/success: true}}}
  - {request: POST /v2/UpdateClusterLayout, port: 3903, headers: *admin, on: all,
     json: {roles: [{id: "${id}", zone: "${node}", capacity: 1000000000, tags: []}]}}
  - {request: POST /v2/ApplyClusterLayout, port: 3903, headers: *admin, json: {version: 1}}
  - {request: GET /v2/GetClusterHealth, port: 3903, headers: *admin, on: all,
     ok: {status: 200, json: {/status: healthy}}}
  - {request: POST /v2/CreateKey, port: 3903, headers: *admin, json: {name: test},
     keep: {key-id: /accessKeyId, secret: /secretAccessKey}}
  - {request: POST /v2/CreateBucket, port: 3903, headers: *admin, json: {globalAlias: jar}, keep: {bucket: /id}}
  - {request: POST /v2/AllowBucketKey, port: 3903, headers: *admin,
     json: {bucketId: "${bucket}", accessKeyId: "${key-id}", permissions: {read: true, write: true}}}
