port: 3050
sql:
  driver: org.firebirdsql.jdbc:jaybird:6.0.3
  url: jdbc:firebird://${host}:${port}//var/lib/firebird/store.fdb
  user: sysdba
  password: sample
  setup:
    - CREATE TABLE registers (k VARCHAR(200) PRIMARY KEY, v VARCHAR(8000))
  read: SELECT v FROM registers WHERE k = ${key}
  write: UPDATE OR INSERT INTO registers VALUES (${key}, ${value})
  cas: UPDATE registers SET v = ${value} WHERE k = ${key} AND v = ${expected}
  create: INSERT INTO registers VALUES (${key}, ${value})
