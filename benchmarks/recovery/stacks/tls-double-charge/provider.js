// A payment provider on HTTPS, with a durable ledger. It honours Idempotency-Key.
// To see the bug without Ordeal, set DELAY: each charge is then answered that many milliseconds late.
const fs = require('node:fs');
const https = require('node:https');
const {text} = require('node:stream/consumers');

const LEDGER = '/data/ledger';
const file = fs.openSync(LEDGER, 'a');
const charges = fs.readFileSync(LEDGER, 'utf8').split('\n').flatMap(parseIfWhole);

function parseIfWhole(line) {
  try {
    return [JSON.parse(line)];
  } catch {
    return [];
  }
}

function record(charge) {
  if (charges.some(({key}) => key === charge.key)) return;
  fs.writeSync(file, '\n' + JSON.stringify(charge));
  fs.fsyncSync(file);
  charges.push(charge);
}

const identity = {key: fs.readFileSync('/tls/key.pem'), cert: fs.readFileSync('/tls/cert.pem')};
const server = https.createServer(identity, async (request, response) => {
  try {
    if (request.method === 'GET') {
      const found = charges.filter(({order}) => request.url.endsWith('=' + order));
      return response.end(JSON.stringify({charges: found.length}));
    }
    record({...JSON.parse(await text(request)), key: request.headers['idempotency-key']});
    setTimeout(() => response.writeHead(201).end('{"paid":true}'), Number(process.env.DELAY));
  } catch (e) {
    response.writeHead(500).end(e.message);
  }
});
server.listen(443);
process.on('SIGTERM', () => server.close(() => process.exit()));
