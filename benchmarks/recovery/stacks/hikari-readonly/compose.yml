# The bug is from https://github.com/brettwooldridge/HikariCP/issues/2185
services:
  db:
    extends: {file: ../../services.yml, service: service}
    command: sh db.sh
    volumes: [".:/stack:ro", "db:/data"]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: java -Xmx128m -cp /java/*:/java Items
    volumes: [".:/stack:ro"]
    depends_on: [db]
volumes: {db: {}}
