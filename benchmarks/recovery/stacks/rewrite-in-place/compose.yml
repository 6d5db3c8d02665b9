# The bug is from https://github.com/Velocidex/velociraptor/issues/2885
services:
  api:
    extends: {file: ../../services.yml, service: entry}
    command: node api.js
    volumes: [".:/stack:ro", "data:/data"]
volumes: {data: {}}
