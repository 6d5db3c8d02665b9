"""A workspace is created, renamed and removed."""

import secrets

from client import call, check


name, renamed = "team-" + secrets.token_hex(5), "team-" + secrets.token_hex(5)
res = call("POST", "/api/w", {"name": name})
check("create", res.status, 201)
url = "/api/w/" + res.json["workspace"]["sId"]
check("read", call("GET", url).json["workspace"]["name"], name)
check("rename", call("POST", url, {"name": renamed}).status, 200)
check("read again", call("GET", url).json["workspace"]["name"], renamed)
check("delete", call("DELETE", url).status, 204)
check("gone", call("GET", url).status, 404)
print("ok")
