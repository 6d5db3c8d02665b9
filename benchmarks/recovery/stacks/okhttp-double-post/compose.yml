# The bug is from https://github.com/lysine-dev/okhttp/issues/2394
services:
  payments:
    extends: {file: ../../services.yml, service: service}
    command: node payments.js
    volumes: [".:/stack:ro", "ledger:/data"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: java -Xmx128m -cp /java/*:/java Orders
    volumes: [".:/stack:ro"]
    depends_on: [payments]
volumes: {ledger: {}}
