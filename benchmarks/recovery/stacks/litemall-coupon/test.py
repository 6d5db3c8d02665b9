"""A coupon is published, claimed once by a new customer and withdrawn."""

import secrets

from client import call, check


res = call("POST", "/wx/auth/register", {"username": "user" + secrets.token_hex(5)}).json
check("register", res["errno"], 0)
auth = {"X-Litemall-Token": res["data"]["token"]}
name = "coupon-" + secrets.token_hex(5)
res = call("POST", "/admin/coupon/create", {"name": name, "discount": 10, "total": 100, "limit": 1}).json
check("create", res["errno"], 0)
cid = res["data"]["id"]
check("read", call("GET", f"/admin/coupon/read?id={cid}").json["data"]["name"], name)
check("claim", call("POST", "/wx/coupon/receive", {"couponId": cid}, auth).json["errno"], 0)
check("my coupons", [c["name"] for c in call("GET", "/wx/coupon/mylist", None, auth).json["data"]["list"]], [name])
check("holders", call("GET", f"/admin/coupon/listuser?couponId={cid}").json["data"]["total"], 1)
check("delete", call("POST", "/admin/coupon/delete", {"id": cid}).json["errno"], 0)
check("gone", call("GET", f"/admin/coupon/read?id={cid}").json["errno"], 402)
print("ok")
