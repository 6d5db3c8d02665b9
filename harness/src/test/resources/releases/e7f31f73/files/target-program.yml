# The files target-*.yml have every key that releases read. Add keys; never remove one.
port: 27017
program:
  command: [python3, client.py, "${host}", "${port}", "${nodes}"]
  functions: [setup, read, write, cas]
node:
  image: store:1
  command: [store]
nodes: 3
form: {command: [initiate, "${host}:${port}"]}
survives: {nodes: minority, faults: [kill, "disk:older"]}
