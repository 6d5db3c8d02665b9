# The bug is from https://github.com/kobotoolbox/kpi/issues/1379
services:
  forms:
    extends: {file: ../../services.yml, service: service}
    command: node forms.js
    volumes: [".:/stack:ro"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: gunicorn -b 0.0.0.0:8000 --threads 4 app:app
    volumes: [".:/stack:ro"]
    depends_on: [forms]
