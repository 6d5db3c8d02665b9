from celery import Celery

queue = Celery(broker="redis://broker")


def application(environment, start):
    start("200 OK", [])
    return [b"ok"]
