"""Answers each connection with the number of a new ticket, or with "closed"."""

import contextlib
import os
import socket

FIXED = "FIXED" in os.environ


def new_block():
    with socket.create_connection(("counter", 7000), timeout=0.5) as counter:
        line = counter.makefile().readline()
    if not line.endswith("\n"):
        raise ConnectionError("the counter hung up")
    return map(int, line.split())


def answers():
    number = end = 0
    while True:
        if number >= end:
            try:
                number, end = new_block()
            except OSError as error:
                print("got no new block:", error)
                # The bug: a shop that has had a block goes on selling beyond its end.
                if FIXED or end == 0:
                    yield "closed"
                    continue
        yield number
        number += 1


server = socket.create_server(("", 8000))
tickets = answers()
while True:
    connection, _ = server.accept()
    with connection, contextlib.suppress(OSError):
        connection.sendall(f"{next(tickets)}\n".encode())
