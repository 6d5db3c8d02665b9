# One server of Firebird, from Debian's package.
services:
  db:
    build: .
    expose: ["3050"]
