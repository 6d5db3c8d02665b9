// Both the token service and the resource service. Tokens are JWTs that last an hour.
const crypto = require('crypto'),
  ttl = +process.env.TTL,
  b64 = o => Buffer.from(JSON.stringify(o)).toString('base64url');
const mac = t => crypto.createHmac('sha256', 'test-only').update(t).digest('base64url');
require('http')
  .createServer((q, r) =>
    q.resume().on('end', () => {
      const now = Math.floor(Date.now() / 1000),
        send = (code, o) => r.writeHead(code, {'content-type': 'application/json'}).end(JSON.stringify(o));
      if (q.url === '/oauth2/token') {
        const t = b64({alg: 'HS256'}) + '.' + b64({exp: now + ttl});
        return send(200, {access_token: t + '.' + mac(t), token_type: 'Bearer', expires_in: ttl});
      }
      const [h, p, s] = (q.headers.authorization || '').slice(7).split('.');
      if (s !== mac(h + '.' + p)) return send(401, {error: 'invalid token'});
      if (JSON.parse(Buffer.from(p, 'base64url')).exp < now) return send(401, {error: 'token expired'});
      send(200, {machines: ['vm1']});
    }),
  )
  .listen(8000);
