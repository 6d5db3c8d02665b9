services:
  front:
    command: [perl, /race.pl, "${VARIANT}"]
    volumes: ["./race.pl:/race.pl:ro"]
