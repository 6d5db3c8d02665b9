# Consul's key-value store, with consistent reads.
http:
  headers:
    X-Consul-Token: ${CONSUL_HTTP_TOKEN:-}
  read:
    request: GET /v1/kv/${key}?consistent
    absent: 404
    value: /0/Value
    base64: true
    version: /0/ModifyIndex
  write:
    request: PUT /v1/kv/${key}
    body: ${value}
    ok: &done {status: 200, contains: "true"}
  cas:
    request: PUT /v1/kv/${key}?cas=${version}
    body: ${value}
    ok: *done
    mismatch: &other {status: 200, contains: "false"}
  create:
    request: PUT /v1/kv/${key}?cas=0
    body: ${value}
    ok: *done
    mismatch: *other
leader: {request: GET /v1/status/leader}
