# The files target-*.yml have every key that releases read. Add keys; never remove one.
version: 1
port: 8080
ports: {replica: 7002}
values: any
value-bytes: 5000
ready: GET /health
start-limit: 90s
http:
  headers: {Accept: application/json}
  fail: [429, {status: 503, contains: no leader}]
  setup:
    - {request: PUT /kv, body: fixed, ok: [200, 409]}
  read:
    request: GET /kv/${key}
    headers: {Consistency: strong}
    ok: 200
    absent: [404, {status: 200, json: {/value: null}}]
    fail: 500
    value: /value
    base64: true
    version: /index
  read-local:
    request: GET /kv/${key}?stale
  write:
    request: PUT /kv/${key}
    body: ${value}
  delete:
    request: DELETE /kv/${key}
    absent: 404
  cas:
    request: POST /kv/${key}?index=${version}
    json: {from: "${expected}", to: "${value:base64}"}
    mismatch: {status: 200, json: {/succeeded: false}}
  create:
    request: POST /kv
    form: {key: "${key}", value: "${value}"}
    mismatch: 409
