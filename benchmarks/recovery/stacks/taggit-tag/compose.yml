# The bug is from https://github.com/jazzband/django-taggit/issues/576
services:
  db:
    extends: {file: ../../services.yml, service: mariadb}
    volumes: ["db:/var/lib/mysql"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: gunicorn -b 0.0.0.0:8000 --preload --workers 2 --threads 4 app:app
    volumes: [".:/stack:ro"]
    depends_on: {db: {condition: service_healthy}}
volumes: {db: {}}
