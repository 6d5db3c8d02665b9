"""Registers as rows of OVSDB (RFC 7047): client.py HOST PORT logged|plain. With `leader NODE`, it prints NODE if that leads."""

import json, socket, sys

host, port, mode = sys.argv[1:4]


def transact(database, *operations):
    with socket.create_connection((host, int(port))) as connection:
        connection.sendall(json.dumps({"method": "transact", "id": 1, "params": [database, *operations]}).encode())
        text = b""
        while more := connection.recv(65536):
            text += more
            try:
                answer = json.JSONDecoder().raw_decode(text.decode())[0]
            except ValueError:
                continue
            if not answer.get("result") or any(each is None or "error" in each for each in answer["result"]):
                raise OSError(text[:200])
            return answer["result"]
    raise OSError("the node has closed the connection")


def named(key):
    return {"table": "Register", "where": [["key", "==", key]]}


def replace(key, value):
    return {"op": "delete", **named(key)}, {"op": "insert", "table": "Register", "row": {"key": key, "value": json.dumps(value)}}


def execute(function, key, value):
    if function == "write":
        transact("Store", *replace(key, value))
        return value
    rows = transact("Store", {"op": "select", **named(key)}, *(replace("read", 0) if mode == "logged" else []))[0]["rows"]
    return json.loads(rows[0]["value"]) if rows else None


if mode == "leader":
    where = [["name", "==", "Store"], ["leader", "==", True], ["connected", "==", True]]
    if transact("_Server", {"op": "select", "table": "Database", "where": where, "columns": ["name"]})[0]["rows"]:
        print(sys.argv[4])
    sys.exit()

for line in sys.stdin:
    operation = json.loads(line)
    try:
        result = {"type": "ok", "value": execute(operation["f"], operation["key"], operation["value"])}
    except ConnectionRefusedError as error:
        result = {"type": "fail", "error": str(error)}
    except OSError as error:
        result = {"type": "info", "error": str(error)}
    print(json.dumps({"id": operation["id"], **result}), flush=True)
