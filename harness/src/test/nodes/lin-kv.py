#!/usr/bin/env python3
"""Passes everything on to the service lin-kv; with 'as-client', n0 does, and the service answers the client.
Wrong: 'cache' answers reads from what it last saw."""
import json
import sys

from node import Node

wrong = sys.argv[1:]
node = Node()
cache = {}


def forward(message):
    body = message["body"]
    if "as-client" in wrong:
        print(json.dumps(dict(message, dest="lin-kv" if node.id == "n0" else "n0")), flush=True)
        return
    if "cache" in wrong and body["type"] == "read" and body["key"] in cache:
        node.reply(message, type="read_ok", value=cache[body["key"]])
        return

    def done(answer):
        if answer["type"] == "read_ok":
            cache[body["key"]] = answer["value"]
        elif answer["type"] == "write_ok":
            cache[body["key"]] = body["value"]
        node.reply(message, **{name: value for name, value in answer.items() if name != "in_reply_to"})

    node.ask("lin-kv", {name: value for name, value in body.items() if name != "msg_id"}, done)


for kind in ("read", "write", "cas"):
    node.on(kind, forward)
node.run()
