port: 8080
http:
  read: {request: "GET /${key}", absent: 404}
  write: {request: "PUT /${key}", body: "${value}"}
node:
  command: [perl, "${folder}/store.pl", "${VARIANT}", "${data}", "${port}"]
