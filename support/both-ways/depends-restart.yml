services: {web: {depends_on: {db: {condition: service_started, restart: true}}}}
