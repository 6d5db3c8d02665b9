import os, requests
from flask import Flask

app = Flask(__name__)
TIMEOUT = 1 if os.environ.get("FIXED") else None


@app.get("/")
def home():
    return "welcome"


@app.post("/items/<id>")
def create(id):
    answer = requests.post("http://forms:8000/items/" + id, timeout=TIMEOUT)
    answer.raise_for_status()
    return answer.text
