"""An author workflow is submitted, corrected, sent for approval and removed."""

import secrets

from client import call, check


data = {"name": {"value": "Doe, " + secrets.token_hex(5)}}
res = call("POST", "/api/workflows/authors/", {"workflow_type": "AUTHOR_CREATE", "data": data})
check("create", (res.status, res.json["status"]), (201, "running"))
url = f"/api/workflows/authors/{res.json['id']}/"
check("read", call("GET", url).json["data"], data)
data = {"name": {"value": "Roe, " + secrets.token_hex(5)}}
check("correct the data", call("PATCH", url, {"data": data}).status, 200)
check("change the status", call("PATCH", url, {"status": "approval"}).status, 200)
got = call("GET", url).json
check("read again", (got["data"], got["status"]), (data, "approval"))
check("delete", call("DELETE", url).status, 204)
check("gone", call("GET", url).status, 404)
print("ok")
