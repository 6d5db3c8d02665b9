# A target file for the nodes consul1, consul2, consul3; docs/target-file.md of Ordeal describes all keys.
#   ordeal test --compose compose.yml --target target.yml
version: 1

# Where clients connect, inside the containers. The Compose file names 8500.
port: 8500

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

# In place of the client above, the file can have another one: http, sql, built-in, or a program in any language:
# program:
#   command: [python3, client.py, "${host}", "${port}"]

# A node counts as ready when it answers a read. If only some nodes do:
# ready: port              # or GET /health
