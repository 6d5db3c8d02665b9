const express = require('express');
const FIXED = process.env.FIXED === '1';
const app = express().use(express.json());
const route = fn => (req, res, next) => fn(req, res, next).catch(next);

// One connection for the whole process.
const db = require('mysql').createConnection({host: 'db', user: 'root', database: 'app'});
const query = require('util').promisify(db.query).bind(db);
const USERS = `SELECT u.id, u.name, COALESCE(SUM(t.value), 0) AS balance
  FROM users u LEFT JOIN transactions t ON t.userId = u.id`;

app.get(
  '/user',
  route(async (req, res) => {
    const entries = await query(`${USERS} GROUP BY u.id ORDER BY u.id`);
    res.json({overallCount: entries.length, entries});
  }),
);

app.post(
  '/user',
  route(async (req, res) => {
    const {name} = req.body;
    if (typeof name !== 'string' || !name || name.length > 64) return res.status(400).json({message: 'name missing'});
    const taken = () => res.status(409).json({message: `user ${name} already exists`});
    if ((await query('SELECT id FROM users WHERE name = ?', [name])).length) return taken();
    try {
      const {insertId} = await query('INSERT INTO users (name) VALUES (?)', [name]);
      res.status(201).json({id: insertId, name, balance: 0});
    } catch (err) {
      if (FIXED && err.code === 'ER_DUP_ENTRY') return taken();
      throw err;
    }
  }),
);

app.get(
  '/user/:id(\\d+)',
  route(async (req, res) => {
    const [user] = await query(`${USERS} WHERE u.id = ? GROUP BY u.id`, [req.params.id]);
    user ? res.json(user) : res.status(404).json({message: 'user not found'});
  }),
);

app.post(
  '/user/:id(\\d+)/transaction',
  route(async (req, res) => {
    const {value} = req.body;
    if (!Number.isInteger(value) || !value) return res.status(400).json({message: 'value must be a number of cents'});
    const done = await query('INSERT INTO transactions (userId, value) SELECT id, ? FROM users WHERE id = ?', [
      value,
      req.params.id,
    ]);
    if (!done.affectedRows) return res.status(404).json({message: 'user not found'});
    res.status(201).json({id: done.insertId, userId: +req.params.id, value});
  }),
);

app.delete(
  '/user/:id(\\d+)',
  route(async (req, res) => {
    const done = await query('DELETE FROM users WHERE id = ?', [req.params.id]);
    done.affectedRows ? res.status(204).end() : res.status(404).json({message: 'user not found'});
  }),
);

app.use((err, req, res, next) => {
  console.error(err);
  res.status(err.status || 500).json({error: err.status ? err.message : 'internal error'});
});

(async () => {
  await query(
    `CREATE TABLE IF NOT EXISTS users (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(64) NOT NULL${FIXED ? ' UNIQUE' : ''})`,
  );
  await query(`CREATE TABLE IF NOT EXISTS transactions (id INT AUTO_INCREMENT PRIMARY KEY, userId INT NOT NULL, value INT NOT NULL,
    FOREIGN KEY (userId) REFERENCES users (id) ON DELETE CASCADE)`);
  app.listen(8000);
})();
