# The bug is from https://github.com/nopSolutions/nopCommerce/issues/4184
services:
  db:
    extends: {file: ../../services.yml, service: postgres-with-schema}
    volumes: [".:/current/stack:ro", "db:/data"]
  api:
    extends: {file: ../../services.yml, service: current-entry}
    command: gunicorn -b :8000 --threads 8 app:app
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}}
volumes: {db: {}}
