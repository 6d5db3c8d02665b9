services:
  front:
    ports: ["127.0.0.1:28453:8000"]
