"""A conversation is opened, one member is invited, another leaves, and it is removed."""

import secrets

from client import call, check


owner, first, guest = ("agent-" + secrets.token_hex(4) for _ in range(3))
res = call("POST", "/api/conversations", {"title": "room " + secrets.token_hex(5), "members": [owner, first]})
check("create", res.status, 201)
url = "/api/conversations/" + res.json["id"]
check("invite", call("POST", url + "/members", {"memberId": guest}).status, 200)
check("joined", call("GET", url).json["members"], [owner, first, guest])
check("leave", call("DELETE", f"{url}/members/{first}").status, 200)
check("left", call("GET", url).json["members"], [owner, guest])
check("delete", call("DELETE", url).status, 204)
check("gone", call("GET", url).status, 404)
print("ok")
