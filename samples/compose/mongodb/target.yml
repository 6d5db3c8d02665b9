port: 27017
program:
  command: [target/env/bin/python, client.py, "${nodes}"]
  functions: [setup, read, write, cas]
