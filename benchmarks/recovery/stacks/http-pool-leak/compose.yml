# The bug is from https://github.com/GeoWebCache/geowebcache/issues/1194
services:
  renderer:
    extends: {file: ../../services.yml, service: service}
    command: node renderer.js
    volumes: [".:/stack:ro"]
  maps:
    extends: {file: ../../services.yml, service: service}
    command: nginx -c /stack/nginx.conf
    volumes: [".:/stack:ro"]
    depends_on: [renderer]
  api:
    extends: {file: ../../services.yml, service: entry}
    command: java -Xmx128m -cp /java/*:/java Tiles
    volumes: [".:/stack:ro"]
    depends_on: [maps]
