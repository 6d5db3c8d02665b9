"""Answers each connection with a new block of ticket numbers: its first, and the one after it."""

import contextlib
import os
import socket

BLOCK = 4
FILE = "/var/lib/next-ticket"


def load():
    try:
        with open(FILE) as file:
            return int(file.read())
    except FileNotFoundError:
        return 1


def save(number):
    with open(FILE + ".new", "w") as file:
        file.write(str(number))
        file.flush()
        os.fsync(file.fileno())
    os.rename(FILE + ".new", FILE)
    folder = os.open(os.path.dirname(FILE), os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


server = socket.create_server(("", 7000))
while True:
    connection, _ = server.accept()
    first = load()
    save(first + BLOCK)
    print("gave out the block from", first)
    with connection, contextlib.suppress(OSError):
        connection.sendall(b"%d %d\n" % (first, first + BLOCK))
