"""Executes Ordeal's operations on MongoDB: a line of JSON in, a line of JSON out."""

import json
import sys

from pymongo import MongoClient, errors

# The members know each other by names that only containers resolve, so connect to each directly.
members = [
    MongoClient(
        address,
        directConnection=True,
        retryReads=False,
        retryWrites=False,
        w="majority",
        readConcernLevel="linearizable",
        serverSelectionTimeoutMS=500,
    )
    for address in sys.argv[1].split(",")
]


def execute(member, f, key, value):
    registers = member.store.registers
    if f == "setup":
        hosts = [{"_id": i, "host": f"mongo{i + 1}"} for i in range(len(members))]
        settings = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}
        member.admin.command("replSetInitiate", {"_id": "store", "members": hosts, "settings": settings})
    elif f == "read":
        found = registers.find_one({"_id": key})
        return {"type": "ok", "value": found and found["v"]}
    elif f == "write":
        registers.replace_one({"_id": key}, {"v": value}, upsert=True)
    elif value[0] is None:
        registers.insert_one({"_id": key, "v": value[1]})
    elif registers.replace_one({"_id": key, "v": value[0]}, {"v": value[1]}).matched_count == 0:
        return {"type": "mismatch"}
    return {"type": "ok"}


def answer(request):
    """Asks the first member that says it is the primary. Nothing is sent twice."""
    for member in list(members):
        try:
            is_primary = member.admin.command("hello")["isWritablePrimary"]
        except errors.PyMongoError:
            is_primary = False
        if is_primary or request["f"] == "setup":
            try:
                return execute(member, request["f"], request["key"], request["value"])
            except errors.DuplicateKeyError:
                return {"type": "mismatch"}
            except errors.PyMongoError as error:
                return {"type": "info", "error": str(error)}
        members.append(members.pop(0))
    return {"type": "fail", "error": "no primary"}


for line in sys.stdin:
    request = json.loads(line)
    print(json.dumps({"id": request["id"], **answer(request)}), flush=True)
