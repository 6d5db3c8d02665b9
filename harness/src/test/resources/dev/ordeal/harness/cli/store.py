"""A store of texts over HTTP: store.py HOST PORT LAG. A read sees a change LAG seconds late."""

import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlsplit

changes = {}


class Store(BaseHTTPRequestHandler):
    def do_GET(self):
        seen = [v for at, v in changes.get(self.path, []) if at <= time.monotonic() - float(sys.argv[3])]
        self.answer(200 if seen else 404, seen[-1] if seen else "no such key")

    def do_PUT(self):
        url = urlsplit(self.path)
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        past = changes.setdefault(url.path, [])
        expected = parse_qs(url.query).get("if")
        if expected and expected[0] != (past[-1][1] if past else "none"):
            return self.answer(409, "differs")
        past.append((time.monotonic(), value))
        self.answer(200, "stored")

    def answer(self, status, text):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


HTTPServer.request_queue_size = 64
HTTPServer((sys.argv[1], int(sys.argv[2])), Store).serve_forever()
