const express = require('express');
const FIXED = process.env.FIXED === '1';
const app = express().use(express.json());
const route = fn => (req, res, next) => fn(req, res, next).catch(next);
const redis = new (require('ioredis'))({host: 'redis'});
const {randomBytes} = require('crypto');
const TTL = 24 * 3600;
const setCookie = (res, sid) => res.cookie('__session', sid, {httpOnly: true, maxAge: TTL * 1000});
app.use(require('cookie-parser')());

const store = {
  get: async sid => JSON.parse(await redis.get(`session:${sid}`)),
  set: (sid, session) => redis.set(`session:${sid}`, JSON.stringify(session), 'EX', TTL),
  update: (sid, session) => redis.set(`session:${sid}`, JSON.stringify(session), 'EX', TTL, 'XX'),
  delete: sid => redis.del(`session:${sid}`),
};

async function roll(sid, session) {
  if (FIXED) return store.update(sid, session);
  return (await store.get(sid)) && store.set(sid, session);
}

// Stands in for the identity provider's callback: the profile is taken as given.
app.post(
  '/auth/login',
  route(async (req, res) => {
    if (!req.body.email) return res.status(400).json({error: 'email is required'});
    const sid = randomBytes(16).toString('hex'),
      user = {email: req.body.email};
    await store.set(sid, {user});
    setCookie(res, sid).json({user});
  }),
);

app.post(
  '/auth/logout',
  route(async (req, res) => {
    if (req.cookies.__session) await store.delete(req.cookies.__session);
    res.clearCookie('__session').status(204).end();
  }),
);

// Rolling sessions: every other request extends the session.
app.use(
  '/api',
  route(async (req, res, next) => {
    const sid = req.cookies.__session;
    req.session = sid && (await store.get(sid));
    if (!req.session) return res.status(401).json({error: 'not_authenticated'});
    if (await roll(sid, req.session)) setCookie(res, sid);
    next();
  }),
);

app.get('/api/me', (req, res) => res.json({user: req.session.user}));

app.use((err, req, res, next) => {
  console.error(err);
  res.status(err.status || 500).json({error: err.status ? err.message : 'internal error'});
});

app.listen(8000);
