# In place of the client above, the file can have another one: http, sql, built-in, or a program in any language:
# program:
#   command: [python3, client.py, "${host}", "${port}"]

# A node counts as ready when it answers a read. If only some nodes do:
# ready: port              # or GET /health

# For faults such as partition:leader, say how a node is asked who leads:
# leader: {request: GET /status, value: /leader}

# If the store promises less than linearizability:
# promises: sessions       # or regular, or eventual
# converges-within: 30s

# Settings, which the file uses as ${reads} and --set changes:
# settings: {reads: quorum}

# With the section node in place of Compose, form and after-start can set the cluster up and keep its token.
