// Stores users, and announces each new one through the broker.
const {setTimeout: sleep} = require('node:timers/promises');
const serve = require('serve-json');
const {db, broker} = require('./clients');

const FIXED = process.env.FIXED;

async function createUser(name) {
  const id = crypto.randomUUID();
  if (FIXED) {
    const sql = 'WITH u AS (INSERT INTO users VALUES ($1, $2) RETURNING id) INSERT INTO outbox SELECT id FROM u';
    await db.query(sql, [id, name]);
  } else {
    await db.query('INSERT INTO users VALUES ($1, $2)', [id, name]);
    await broker.xadd('users', '*', 'id', id).catch(e => console.error('not published:', e.message));
  }
  return {id, name};
}

async function findUser(id) {
  const sql = 'SELECT id, name, workspace FROM users LEFT JOIN grants ON user_id = id WHERE id::text = $1';
  return (await db.query(sql, [id])).rows[0];
}

async function publishOutbox() {
  for (;;) {
    try {
      const {rows} = await db.query('SELECT user_id FROM outbox');
      for (const {user_id: id} of rows) {
        await broker.xadd('users', '*', 'id', id);
        await db.query('DELETE FROM outbox WHERE user_id = $1', [id]);
      }
    } catch (e) {
      console.error('outbox:', e.message);
    }
    await sleep(300);
  }
}

serve(async (method, [kind, id], body) => {
  if (kind !== 'users') return;
  if (method === 'POST') return [201, await createUser(body.name)];
  const user = await findUser(id);
  if (user) return [200, user];
});
if (FIXED) publishOutbox();
