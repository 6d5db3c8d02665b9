# Mends the bug: --compose compose.yml,fixed.yml
services:
  shop1: &shop
    environment: {FIXED: "yes"}
  shop2: *shop
