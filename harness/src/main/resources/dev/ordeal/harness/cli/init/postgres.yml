# The statements of a store of registers. ${key}, ${value} and ${expected} are bound as parameters.
sql:
  driver: org.postgresql:postgresql:42.7.15
  url: jdbc:postgresql://${host}:${port}/${PGDATABASE:-postgres}
  user: ${PGUSER:-postgres}
  password: ${PGPASSWORD:-}
  setup:
    - CREATE TABLE IF NOT EXISTS ordeal_registers (k TEXT PRIMARY KEY, v TEXT)
  read: SELECT v FROM ordeal_registers WHERE k = ${key}
  write: INSERT INTO ordeal_registers VALUES (${key}, ${value}) ON CONFLICT (k) DO UPDATE SET v = ${value}
  cas: UPDATE ordeal_registers SET v = ${value} WHERE k = ${key} AND v = ${expected}
  create: INSERT INTO ordeal_registers VALUES (${key}, ${value})
