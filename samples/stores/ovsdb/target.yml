# The clustered database of Open vSwitch. Any node answers a plain read from its own copy, which may be stale.
# With reads=logged, each read also writes, and so goes through Raft.
settings: {reads: logged}
port: 6641
nodes: 3
survives:
  nodes: minority
program:
  command: [python3, -S, client.py, "${host}", "${port}", "${reads}"]
  functions: [read, write]
leader:
  command: [python3, -S, client.py, "${host}", "${port}", leader, "${node}"]
node:
  image: ordeal-samples/ovsdb
  peer-ports: [6643]
  command: [sh, "${config}/start.sh"]
  files:
    schema.json: |
      {"name": "Store", "version": "1.0.0", "tables": {"Register": {"isRoot": true, "columns": {
        "key": {"type": "string"}, "value": {"type": "string"}}}}}
    start.sh: |
      set -e
      export OVS_RUNDIR=${data}
      address() { getent ahostsv4 $1 | head -n 1 | cut -d ' ' -f 1; }
      if [ -f ${data}/db ]; then :
      elif [ ${number} = 1 ]; then ovsdb-tool create-cluster ${data}/db ${config}/schema.json tcp:$(address n1):6643
      else ovsdb-tool join-cluster ${data}/db Store tcp:$(address ${node}):6643 tcp:$(address n1):6643
      fi
      exec ovsdb-server ${data}/db --remote=ptcp:${port}:${host} --unixctl=none
