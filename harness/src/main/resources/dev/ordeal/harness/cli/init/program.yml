# A program beside this file, which answers each line of JSON with another.
program:
  command: [python3, client.py, "${nodes}"]
  functions: [setup, read, write, cas]
