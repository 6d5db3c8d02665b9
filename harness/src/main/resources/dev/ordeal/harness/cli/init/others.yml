# In place of the client above, the file can have another one: http, sql, built-in, or a program in any language:
# program:
#   command: [python3, client.py, "${host}", "${port}"]

# A node counts as ready when it answers a read. If only some nodes do:
# ready: port              # or GET /health
