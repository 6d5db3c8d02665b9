services: {db: {volumes: [/srv]}}
