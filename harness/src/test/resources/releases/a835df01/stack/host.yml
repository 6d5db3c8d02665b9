services:
  web:
    ports: ["8000"]
