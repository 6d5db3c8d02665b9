"""A user logs in, sees the profile and logs out."""

import secrets

from client import call, check


email = f"user-{secrets.token_hex(5)}@example.com"
check("anonymous", call("GET", "/api/me").status, 401)
res = call("POST", "/auth/login", {"email": email})
check("log in", res.status, 200)
cookie = {"Cookie": res.headers["Set-Cookie"].split(";")[0]}
check("profile", call("GET", "/api/me", None, cookie).json, {"user": {"email": email}})
check("log out", call("POST", "/auth/logout", None, cookie).status, 204)
check("session has ended", call("GET", "/api/me", None, cookie).status, 401)
print("ok")
