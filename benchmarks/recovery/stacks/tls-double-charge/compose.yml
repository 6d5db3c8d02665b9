# The bug is from https://github.com/woocommerce/woocommerce-gateway-stripe/issues/2477
services:
  db:
    extends: {file: ../../services.yml, service: postgres-with-schema}
    volumes: [".:/current/stack:ro", "db:/data"]
  provider:
    extends: {file: ../../services.yml, service: current}
    command: node provider.js
    environment: {DELAY: "${DELAY:-0}"}
    volumes: [".:/current/stack:ro", "ledger:/data"]
  api:
    extends: {file: ../../services.yml, service: current-entry}
    command: php -S 0.0.0.0:8000 api.php
    environment: {PHP_CLI_SERVER_WORKERS: "4"}
    volumes: [".:/current/stack:ro"]
    depends_on: {db: {condition: service_healthy}, provider: {condition: service_started}}
volumes: {db: {}, ledger: {}}
