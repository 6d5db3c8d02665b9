"""A store that is sealed after each start, and whose clients need a token: sealed.py HOST PORT NODE DATA READS NODES.

n2 leads if there is such a node, and the others pass requests on to the leader. With READS=lagging they keep a read
for half a second, and with READS=frozen for ever.
"""

import http.client, json, os, socketserver, sys, time
from http.server import BaseHTTPRequestHandler

host, port, node, data, reads, nodes = sys.argv[1:]
leader = "n2" if "n2" in nodes else "n1"
KEY, TOKEN = "unseal-" + "7f3a9c", "root-" + "51be0d"
unsealed, cache = False, {}


class Store(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/leader":
            return self.answer(200, json.dumps({"address": f"http://{leader}:{port}"}))
        if self.path == "/fresh":
            return self.answer(409 if os.path.exists(data + "/mounted") else 200, "{}")
        self.serve(None)

    def do_PUT(self):
        global unsealed
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        if self.path == "/init":
            print("the token is", TOKEN, flush=True)
            self.answer(200, json.dumps({"keys": [KEY], "token": TOKEN}))
        elif self.path == "/unseal":
            unsealed = json.loads(body)["key"] == KEY
            self.answer(200 if unsealed else 400, "{}")
        else:
            self.serve(body)

    def serve(self, body):
        if not unsealed or self.headers["X-Token"] != TOKEN:
            return self.answer(503 if not unsealed else 403, "sealed" if not unsealed else "no token")
        if node == leader:
            return self.answer(*self.on_disk(data + self.path, body))
        until, answer = cache.get(self.path, (0, None))
        if body is not None or time.monotonic() > until:
            other = http.client.HTTPConnection(leader, int(port), timeout=1)
            try:
                other.request(self.command, self.path, body, {"X-Token": TOKEN})
                reply = other.getresponse()
                answer = reply.status, reply.read().decode()
            except (OSError, http.client.HTTPException):
                answer = 502, "no leader"
            if body is None and answer[0] in (200, 404) and self.path.startswith("/k"):
                cache[self.path] = time.monotonic() + {"current": -1, "lagging": 0.5, "frozen": 1e9}[reads], answer
        self.answer(*answer)

    def on_disk(self, file, body):
        if body is None:
            return (200, open(file).read()) if os.path.exists(file) else (404, "no such key")
        with open(file + ".new", "w") as new:
            new.write(body)
        os.replace(file + ".new", file)
        return 200, "stored"

    def answer(self, status, text):
        self.send_response(status)
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


socketserver.TCPServer.request_queue_size = 64
socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer((host, int(port)), Store).serve_forever()
