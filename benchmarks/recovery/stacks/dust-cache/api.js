const express = require('express');
const FIXED = process.env.FIXED === '1';
const app = express().use(express.json());
const route = fn => (req, res, next) => fn(req, res, next).catch(next);
const pool = new (require('pg').Pool)({host: 'db', user: 'postgres'}).on('error', console.error);
const redis = new (require('ioredis'))({host: 'redis'});
const {randomBytes} = require('crypto');
const TTL = 30 * 60;
const one = async (text, values) => (await pool.query(text, values)).rows[0];
const missing = res => res.status(404).json({error: {type: 'workspace_not_found'}});

const SET_IF_CURRENT = `if (redis.call('get', KEYS[2]) or '0') == ARGV[1] then redis.call('set', KEYS[1], ARGV[2], 'EX', ARGV[3]) end`;
const INVALIDATE = `redis.call('del', KEYS[1]); return redis.call('incr', KEYS[2])`;

async function cacheWithRedis(key, load) {
  const [hit, generation] = FIXED ? await redis.mget(key, `${key}:generation`) : [await redis.get(key)];
  if (hit) return JSON.parse(hit);
  const value = await load();
  if (!value) return value;
  if (FIXED)
    await redis.eval(SET_IF_CURRENT, 2, key, `${key}:generation`, generation || '0', JSON.stringify(value), TTL);
  else await redis.set(key, JSON.stringify(value), 'EX', TTL);
  return value;
}

const invalidate = key => (FIXED ? redis.eval(INVALIDATE, 2, key, `${key}:generation`) : redis.del(key));
const keyOf = id => `cacheWithRedis-workspace-${id}`;

app.post(
  '/api/w',
  route(async (req, res) => {
    if (!req.body.name) return res.status(400).json({error: {type: 'invalid_request_error'}});
    const workspace = await one('INSERT INTO workspaces VALUES ($1, $2) RETURNING *', [
      randomBytes(5).toString('hex'),
      req.body.name,
    ]);
    res.status(201).json({workspace});
  }),
);

app.get(
  '/api/w/:id',
  route(async (req, res) => {
    const workspace = await cacheWithRedis(keyOf(req.params.id), () =>
      one('SELECT * FROM workspaces WHERE "sId" = $1', [req.params.id]),
    );
    workspace ? res.json({workspace}) : missing(res);
  }),
);

app.post(
  '/api/w/:id',
  route(async (req, res) => {
    if (!req.body.name) return res.status(400).json({error: {type: 'invalid_request_error'}});
    const workspace = await one('UPDATE workspaces SET name = $2 WHERE "sId" = $1 RETURNING *', [
      req.params.id,
      req.body.name,
    ]);
    if (!workspace) return missing(res);
    await invalidate(keyOf(req.params.id));
    res.json({workspace});
  }),
);

app.delete(
  '/api/w/:id',
  route(async (req, res) => {
    if (!(await one('DELETE FROM workspaces WHERE "sId" = $1 RETURNING 1', [req.params.id]))) return missing(res);
    await invalidate(keyOf(req.params.id));
    res.status(204).end();
  }),
);

app.use((err, req, res, next) => {
  console.error(err);
  res.status(err.status || 500).json({error: err.status ? err.message : 'internal error'});
});

pool
  .query('CREATE TABLE IF NOT EXISTS workspaces ("sId" text PRIMARY KEY, name text NOT NULL)')
  .then(() => app.listen(8000));
