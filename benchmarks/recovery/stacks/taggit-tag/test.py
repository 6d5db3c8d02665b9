"""A tagged article is published, found by its tag and removed."""

import secrets

from client import call, check


title, tag = "Article " + secrets.token_hex(5), "topic-" + secrets.token_hex(5)
res = call("POST", "/articles/", {"title": title, "tags": [tag]})
check("create", res.status, 201)
url = f"/articles/{res.json['id']}/"
check("read", call("GET", url).json["tags"], [tag])
check("find by tag", [a["title"] for a in call("GET", "/articles/?tag=" + tag).json["results"]], [title])
check("delete", call("DELETE", url).status, 204)
check("gone", call("GET", url).status, 404)
check("not found by tag", call("GET", "/articles/?tag=" + tag).json["results"], [])
print("ok")
