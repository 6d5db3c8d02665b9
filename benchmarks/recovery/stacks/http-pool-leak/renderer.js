require('http')
  .createServer((q, r) => r.end('tile ' + q.url.split('/').pop()))
  .listen(8000);
