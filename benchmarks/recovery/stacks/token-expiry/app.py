import os, flask, requests
from msrest import Configuration, ServiceClient
from msrest.authentication import BasicTokenAuthentication

app, client = flask.Flask(__name__), None


def connect():
    r = requests.post("http://auth:8000/oauth2/token", data={"grant_type": "client_credentials"}, timeout=3)
    r.raise_for_status()
    config = Configuration("http://cloud:8000")
    config.credentials = BasicTokenAuthentication(r.json())
    config.connection.timeout, config.retry_policy.retries = 3, 1
    return ServiceClient(None, config)


@app.get("/machines")
def machines():
    global client
    client = client or connect()
    r = client.send(client.get("/machines"), stream=False)
    if r.status_code == 401 and os.environ.get("FIXED"):
        client = connect()
        r = client.send(client.get("/machines"), stream=False)
    if r.status_code != 200:
        app.logger.error("cloud answered %s %s", r.status_code, r.text)
        return r.text, 502
    return r.json()
