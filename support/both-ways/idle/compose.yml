# The usual servers, which get no requests. Each has a fixed number of workers, since the processors differ.
x-server: &server
  image: ordeal/both-ways:idle
  entrypoint: /srv/watch
services:
  gunicorn: {<<: *server, command: "gunicorn --bind :80 --workers 2 app"}
  uwsgi: {<<: *server, command: "uwsgi --plugin python3 --http-socket :80 --master --processes 2 --harakiri 30 --touch-reload app.py --module app"}
  celery: {<<: *server, command: "celery --app app:queue worker --concurrency 2 --beat", depends_on: [broker]}
  puma: {<<: *server, command: "puma --port 80 --workers 2"}
  php-fpm: {<<: *server, command: "php-fpm8.2 --nodaemonize"}
  apache: {<<: *server, command: "apache2ctl -D FOREGROUND"}
  nginx: {<<: *server, command: "nginx -c /srv/nginx.conf"}
  supervisord: {<<: *server, command: "supervisord -c supervisord.conf"}
  broker: {image: "ordeal/both-ways:idle", command: "redis-server --protected-mode no"}
  tests: {image: "ordeal/both-ways:idle", command: "true"}
networks: {default: {internal: true}}
