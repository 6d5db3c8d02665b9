// A payment service with a durable ledger. It honours Idempotency-Key if the caller sends one.
const fs = require('fs'),
  file = '/data/ledger',
  fd = fs.openSync(file, 'a');
const ledger = fs
  .readFileSync(file, 'utf8')
  .split('\n')
  .flatMap(l => {
    try {
      return [JSON.parse(l)];
    } catch {
      return [];
    }
  });
const server = require('http')
  .createServer((q, r) => {
    const url = new URL(q.url, 'http://x');
    let body = '';
    q.on('data', d => (body += d)).on('end', () => {
      if (q.method === 'GET')
        return r.end(JSON.stringify({charges: ledger.filter(c => c.order === url.searchParams.get('order')).length}));
      const key = q.headers['idempotency-key'];
      try {
        if (!key || !ledger.some(c => c.key === key)) {
          const c = {...JSON.parse(body), key};
          fs.writeSync(fd, '\n' + JSON.stringify(c));
          fs.fsyncSync(fd);
          ledger.push(c);
        }
      } catch (e) {
        r.statusCode = 500;
        return r.end(e.message);
      }
      r.statusCode = 201;
      r.end('{"paid":true}');
    });
  })
  .listen(8000);
server.keepAliveTimeout = 75000;
