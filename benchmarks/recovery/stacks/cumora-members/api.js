const express = require('express');
const FIXED = process.env.FIXED === '1';
const app = express().use(express.json());
const route = fn => (req, res, next) => fn(req, res, next).catch(next);
const pool = new (require('pg').Pool)({host: 'db', user: 'postgres'}).on('error', console.error);
const {randomUUID} = require('crypto');
const one = async (text, values) => (await pool.query(text, values)).rows[0];
const load = id => one('SELECT id, title, members FROM conversations WHERE id = $1', [id]);
const missing = res => res.status(404).json({error: 'conversation not found'});
const store = (id, members) =>
  one('UPDATE conversations SET members = $2::jsonb, updated_at = NOW() WHERE id = $1 RETURNING members', [
    id,
    JSON.stringify(members),
  ]);

async function addMember(c, target) {
  if (!FIXED) return store(c.id, c.members.includes(target) ? c.members : [...c.members, target]);
  return one(
    `UPDATE conversations SET updated_at = NOW(),
    members = CASE WHEN members ? $2::text THEN members ELSE members || to_jsonb($2::text) END
    WHERE id = $1 RETURNING members`,
    [c.id, target],
  );
}

async function removeMember(c, target) {
  if (!FIXED)
    return store(
      c.id,
      c.members.filter(m => m !== target),
    );
  return one(
    'UPDATE conversations SET members = members - $2::text, updated_at = NOW() WHERE id = $1 RETURNING members',
    [c.id, target],
  );
}

app.post(
  '/api/conversations',
  route(async (req, res) => {
    const {title, members} = req.body;
    if (!title || !Array.isArray(members)) return res.status(400).json({error: 'title and members are required'});
    res
      .status(201)
      .json(
        await one('INSERT INTO conversations (id, title, members) VALUES ($1, $2, $3) RETURNING id, title, members', [
          randomUUID(),
          title,
          JSON.stringify(members),
        ]),
      );
  }),
);

app.get(
  '/api/conversations/:id',
  route(async (req, res) => {
    const c = await load(req.params.id);
    c ? res.json(c) : missing(res);
  }),
);

app.post(
  '/api/conversations/:id/members',
  route(async (req, res) => {
    if (typeof req.body.memberId !== 'string') return res.status(400).json({error: 'memberId is required'});
    const c = await load(req.params.id);
    const row = c && (await addMember(c, req.body.memberId));
    row ? res.json({ok: true, memberCount: row.members.length}) : missing(res);
  }),
);

app.delete(
  '/api/conversations/:id/members/:member',
  route(async (req, res) => {
    const c = await load(req.params.id);
    const row = c && (await removeMember(c, req.params.member));
    row ? res.json({ok: true, memberCount: row.members.length}) : missing(res);
  }),
);

app.delete(
  '/api/conversations/:id',
  route(async (req, res) => {
    (await one('DELETE FROM conversations WHERE id = $1 RETURNING id', [req.params.id]))
      ? res.status(204).end()
      : missing(res);
  }),
);

app.use((err, req, res, next) => {
  console.error(err);
  res.status(err.status || 500).json({error: err.status ? err.message : 'internal error'});
});

pool
  .query(
    `CREATE TABLE IF NOT EXISTS conversations (id text PRIMARY KEY, title text NOT NULL, members jsonb NOT NULL,
  updated_at timestamptz NOT NULL DEFAULT NOW())`,
  )
  .then(() => app.listen(8000));
