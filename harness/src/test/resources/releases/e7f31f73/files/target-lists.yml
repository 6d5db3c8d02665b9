# The files target-*.yml have every key that releases read. Add keys; never remove one.
port: ${STORE_PORT:-5432}
ready: port
sql:
  driver: org.postgresql:postgresql:42.7.4
  url: jdbc:postgresql://${host}:${port}/store
  user: store
  password: sample
  fail: ["57P03", {code: 1290}]
  setup:
    - CREATE TABLE registers (k VARCHAR(200) PRIMARY KEY, v BIGINT)
  read: SELECT v FROM registers WHERE k = ${key}
  write: INSERT INTO registers VALUES (${key}, ${value}) ON CONFLICT (k) DO UPDATE SET v = ${value}
  delete: DELETE FROM registers WHERE k = ${key}
  cas: UPDATE registers SET v = ${value} WHERE k = ${key} AND v = ${expected}
  create: INSERT INTO registers VALUES (${key}, ${value})
  read-local: SELECT v FROM registers WHERE k = ${key}
  append: INSERT INTO lists VALUES (${key}, ${value}) ON CONFLICT (k) DO UPDATE SET v = lists.v || ',' || ${value}
  isolation: repeatable-read
  level: snapshot-isolation
