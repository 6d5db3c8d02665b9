# Only root may listen on a port below 1024.
services:
  front:
    ports: ["127.0.0.1:81:8000"]
