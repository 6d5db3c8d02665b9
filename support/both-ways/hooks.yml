# Compose itself puts these into a container when it starts one.
services:
  db:
    configs: [{source: app, target: /app.conf}]
    secrets: [path]
    post_start: [{command: [touch, /registered]}]
configs: {app: {content: "colour=blue"}}
secrets: {path: {environment: PATH}}
