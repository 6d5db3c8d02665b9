"""Registers as objects of S3, whose requests must be signed: client.py ADDRESS KEY_ID SECRET."""

import hashlib, hmac, http.client, json, sys, time

address, key_id, secret = sys.argv[1:]


def sha256(data):
    return hashlib.sha256(data).hexdigest()


def send(method, path, body=b""):
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    scope = f"{now[:8]}/garage/s3/aws4_request"
    headers = {"host": address, "x-amz-content-sha256": sha256(body), "x-amz-date": now}
    names = ";".join(headers)
    request = "\n".join([method, path, "", *(f"{name}:{value}" for name, value in headers.items()), "", names, sha256(body)])
    signature = f"AWS4{secret}".encode()
    for part in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{sha256(request.encode())}"]:
        signature = hmac.digest(signature, part.encode(), "sha256")
    headers["authorization"] = f"AWS4-HMAC-SHA256 Credential={key_id}/{scope},SignedHeaders={names},Signature={signature.hex()}"
    connection = http.client.HTTPConnection(address)
    connection.request(method, path, body, headers)
    answer = connection.getresponse()
    return answer.status, answer.read()


def execute(function, key, value):
    if function == "write":
        status, body = send("PUT", f"/jar/{key}", json.dumps(value).encode())
    else:
        status, body = send("GET", f"/jar/{key}")
    if status == 200:
        return {"type": "ok", "value": value if function == "write" else json.loads(body)}
    if function == "read" and b"NoSuchKey" in body:
        return {"type": "ok", "value": None}
    return {"type": "info", "error": f"{status} {body[:200]}"}


for line in sys.stdin:
    operation = json.loads(line)
    try:
        result = execute(operation["f"], operation["key"], operation["value"])
    except ConnectionRefusedError as error:
        result = {"type": "fail", "error": str(error)}
    except (OSError, http.client.HTTPException) as error:
        result = {"type": "info", "error": str(error)}
    print(json.dumps({"id": operation["id"], **result}), flush=True)
