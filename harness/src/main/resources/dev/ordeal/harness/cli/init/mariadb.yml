# The statements of a store of registers. ${key}, ${value} and ${expected} are bound as parameters.
sql:
  driver: org.mariadb.jdbc:mariadb-java-client:4.0.0
  url: jdbc:mariadb://${host}:${port}/?sslMode=disable&allowPublicKeyRetrieval=true
  user: root
  password: ${MYSQL_PWD:-}
  setup:
    - CREATE DATABASE IF NOT EXISTS ordeal
    - CREATE TABLE IF NOT EXISTS ordeal.registers (k VARCHAR(200) PRIMARY KEY, v TEXT)
  read: SELECT v FROM ordeal.registers WHERE k = ${key}
  write: INSERT INTO ordeal.registers VALUES (${key}, ${value}) ON DUPLICATE KEY UPDATE v = ${value}
  cas: UPDATE ordeal.registers SET v = ${value} WHERE k = ${key} AND v = ${expected}
  create: INSERT INTO ordeal.registers VALUES (${key}, ${value})
  fail: [{code: 1290}]     # a read-only replica has refused the statement
