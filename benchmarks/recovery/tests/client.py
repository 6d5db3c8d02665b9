"""What the tests of the races share."""

import json, os, sys, urllib.error, urllib.request


def call(method, path, body=None, headers={}):
    data = None if body is None else json.dumps(body).encode()
    kind = {} if body is None else {"Content-Type": "application/json"}
    request = urllib.request.Request(os.environ["BASE"] + path, data, {**kind, **headers}, method=method)
    try:
        answer = urllib.request.urlopen(request, timeout=10)
    except urllib.error.HTTPError as error:
        answer = error
    with answer:
        raw = answer.read()
    answer.json = json.loads(raw) if raw and "json" in answer.headers.get("Content-Type", "") else None
    return answer


def check(what, got, want):
    if got != want:
        sys.exit(f"FAIL {what}: got {got!r}, want {want!r}")
