"""A shop with products, carts and a checkout that looks at the stock."""

import contextlib, os, secrets

import psycopg2
from flask import Flask, abort, request

app = Flask(__name__)
FIXED = os.environ.get("FIXED")


@contextlib.contextmanager
def transaction():
    connection = psycopg2.connect(host="db", user="postgres", connect_timeout=3, tcp_user_timeout=5000)
    with contextlib.closing(connection), connection, connection.cursor() as db:
        yield db


def customer(db):
    """Locks the customer, so that a double click is harmless."""
    token = request.headers.get("Authorization", "").removeprefix("Bearer ")
    db.execute("SELECT token FROM customers WHERE token = %s FOR UPDATE", [token])
    return (db.fetchone() or abort(401))[0]


@app.post("/products")
def add_product():
    with transaction() as db:
        db.execute(
            "INSERT INTO products (name, stock) VALUES (%s, %s) RETURNING id",
            [request.json["name"], request.json["stock"]],
        )
        return {"id": db.fetchone()[0]}, 201


@app.get("/products/<int:id>")
def product(id):
    with transaction() as db:
        db.execute("SELECT id, name, stock FROM products WHERE id = %s", [id])
        return dict(zip(["id", "name", "stock"], db.fetchone() or abort(404)))


@app.post("/customers")
def sign_up():
    token = secrets.token_hex(16)
    with transaction() as db:
        db.execute("INSERT INTO customers VALUES (%s, %s)", [token, request.json["name"]])
    return {"token": token}, 201


@app.put("/cart/<int:id>")
def put_in_cart(id):
    with transaction() as db:
        db.execute(
            "INSERT INTO carts VALUES (%s, %s, %s)"
            " ON CONFLICT (token, product) DO UPDATE SET quantity = excluded.quantity",
            [customer(db), id, request.json["quantity"]],
        )
    return {"product": id, "quantity": request.json["quantity"]}


@app.post("/checkout")
def checkout():
    with transaction() as db:
        token = customer(db)
        sql = "SELECT id, quantity, stock FROM carts JOIN products ON id = product WHERE token = %s ORDER BY id"
        if FIXED:
            sql += " FOR NO KEY UPDATE OF products"
        db.execute(sql, [token])
        lines = db.fetchall()
        if not lines:
            return {"error": "the cart is empty"}, 400
        if any(quantity > stock for _, quantity, stock in lines):
            return {"error": "out of stock"}, 409
        items = sum(quantity for _, quantity, _ in lines)
        db.execute("INSERT INTO orders (token, items) VALUES (%s, %s) RETURNING id", [token, items])
        order = db.fetchone()[0]
        for id, quantity, _ in lines:
            db.execute("UPDATE products SET stock = stock - %s WHERE id = %s", [quantity, id])
        db.execute("DELETE FROM carts WHERE token = %s", [token])
    return {"order": order}, 201
