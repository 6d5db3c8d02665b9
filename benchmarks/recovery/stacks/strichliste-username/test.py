"""A user is created, pays in, buys a drink and is removed."""

import secrets

from client import call, check


name = "user-" + secrets.token_hex(5)
res = call("POST", "/user", {"name": name})
check("create", res.status, 201)
user = f"/user/{res.json['id']}"
check("name is taken", call("POST", "/user", {"name": name}).status, 409)
check("listed", name in [u["name"] for u in call("GET", "/user").json["entries"]], True)
check("pay in", call("POST", user + "/transaction", {"value": 500}).status, 201)
check("buy", call("POST", user + "/transaction", {"value": -150}).status, 201)
check("balance", call("GET", user).json["balance"], 350)
check("delete", call("DELETE", user).status, 204)
check("gone", call("GET", user).status, 404)
print("ok")
