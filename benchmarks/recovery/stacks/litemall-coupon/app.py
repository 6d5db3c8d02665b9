"""Every answer has status 200; errno 0 means success."""

import os, queue, secrets
import MySQLdb, MySQLdb.cursors
from flask import Flask, g, request

FIXED = os.environ.get("FIXED") == "1"
app = Flask(__name__)
pool = queue.LifoQueue()


def connect():
    return MySQLdb.connect(host="db", user="root", db="app", autocommit=True, cursorclass=MySQLdb.cursors.DictCursor)


def sql(text, *args):
    if "db" not in g:
        try:
            g.db = pool.get_nowait()
        except queue.Empty:
            g.db = connect()
    cursor = g.db.cursor()
    cursor.execute(text, args or None)
    return cursor


@app.teardown_request
def release(error):
    if db := g.pop("db", None):
        db.close() if error or g.get("broken") else pool.put(db)


def ok(data=None):
    return {"errno": 0, "errmsg": "success", **({} if data is None else {"data": data})}


def fail(errno, errmsg):
    return {"errno": errno, "errmsg": errmsg}


@app.errorhandler(KeyError)
def bad_argument(error):
    g.broken = True
    return fail(401, "bad argument")


@app.errorhandler(MySQLdb.Error)
def serious(error):
    g.broken = True
    app.logger.exception(error)
    return fail(502, "internal error")


def login_user():
    return sql("SELECT id FROM user WHERE token = %s", request.headers.get("X-Litemall-Token", "")).fetchone()


@app.post("/wx/auth/register")
def register():
    token = secrets.token_hex(16)
    try:
        sql("INSERT INTO user (username, token) VALUES (%s, %s)", request.json["username"], token)
    except MySQLdb.IntegrityError:
        return fail(704, "username is registered")
    return ok({"token": token, "userInfo": {"nickName": request.json["username"]}})


@app.post("/admin/coupon/create")
def create():
    coupon = {key: request.json[key] for key in ("name", "discount", "total", "limit")}
    done = sql("INSERT INTO coupon (name, discount, total, `limit`) VALUES (%s, %s, %s, %s)", *coupon.values())
    return ok({"id": done.lastrowid, **coupon})


@app.get("/admin/coupon/read")
def read():
    coupon = sql(
        "SELECT id, name, discount, total, `limit` FROM coupon WHERE id = %s AND NOT deleted", request.args["id"]
    ).fetchone()
    return ok(coupon) if coupon else fail(402, "bad argument value")


@app.get("/admin/coupon/listuser")
def list_user():
    rows = sql(
        "SELECT id, user_id userId, coupon_id couponId FROM coupon_user WHERE coupon_id = %s ORDER BY id",
        request.args["couponId"],
    ).fetchall()
    return ok({"total": len(rows), "list": list(rows)})


@app.post("/admin/coupon/delete")
def delete():
    sql("UPDATE coupon SET deleted = 1 WHERE id = %s", request.json["id"])
    return ok()


@app.get("/wx/coupon/mylist")
def my_list():
    if not (user := login_user()):
        return fail(501, "please log in")
    rows = sql(
        "SELECT u.id, c.id cid, c.name, c.discount FROM coupon_user u JOIN coupon c ON c.id = u.coupon_id"
        " WHERE u.user_id = %s ORDER BY u.id",
        user["id"],
    ).fetchall()
    return ok({"total": len(rows), "list": list(rows)})


def claim(user_id, coupon_id):
    coupon = sql(
        "SELECT * FROM coupon WHERE id = %s AND NOT deleted" + (" FOR UPDATE" if FIXED else ""), coupon_id
    ).fetchone()
    if not coupon:
        return fail(402, "bad argument value")
    if sql("SELECT COUNT(*) n FROM coupon_user WHERE coupon_id = %s", coupon_id).fetchone()["n"] >= coupon["total"]:
        return fail(740, "no coupons are left")
    if (
        sql("SELECT COUNT(*) n FROM coupon_user WHERE coupon_id = %s AND user_id = %s", coupon_id, user_id).fetchone()[
            "n"
        ]
        >= coupon["limit"]
    ):
        return fail(740, "coupon was already claimed")
    sql("INSERT INTO coupon_user (user_id, coupon_id) VALUES (%s, %s)", user_id, coupon_id)
    return ok()


@app.post("/wx/coupon/receive")
def receive():
    if not (user := login_user()):
        return fail(501, "please log in")
    if FIXED:
        sql("BEGIN")
    answer = claim(user["id"], request.json["couponId"])
    if FIXED:
        sql("COMMIT")
    return answer


setup = connect()
for table in (
    "user (id INT AUTO_INCREMENT PRIMARY KEY, username VARCHAR(63) NOT NULL UNIQUE, token CHAR(32) NOT NULL UNIQUE)",
    "coupon (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(63), discount INT, total INT, `limit` INT, deleted BOOL DEFAULT 0)",
    "coupon_user (id INT AUTO_INCREMENT PRIMARY KEY, user_id INT, coupon_id INT, KEY (coupon_id), KEY (user_id))",
):
    setup.cursor().execute("CREATE TABLE IF NOT EXISTS " + table)
setup.close()
