# The requests of a store of registers. ${key}, ${value} and ${expected} are escaped for their place.
# An answer with status 200, 201 or 204 is ok unless a rule says otherwise. The outcome of any other is unknown.
http:
  read:
    request: GET /kv/${key}
    absent: 404
    # value: /data/value   # where a JSON answer has the value; by default it is the whole body
  write:
    request: PUT /kv/${key}
    body: ${value}         # or json: {value: "${value}"}
  # If the store can compare and set, give both of these:
  # cas:
  #   request: PUT /kv/${key}?if=${expected}
  #   body: ${value}
  #   mismatch: 409
  # create:                # writes only a key without a value
  #   request: POST /kv/${key}
  #   body: ${value}
  #   mismatch: 409
  # fail: 429              # only answers after which the request can never take effect
