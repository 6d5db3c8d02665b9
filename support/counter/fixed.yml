services:
  web:
    environment: {RECONNECT: "yes"}
