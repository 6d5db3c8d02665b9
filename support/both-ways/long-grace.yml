services: {web: {stop_grace_period: 1m}}
