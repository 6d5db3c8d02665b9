const serve = require('items-server');
const pool = new (require('pg').Pool)({connectionString: 'postgres://postgres@db/postgres'});
pool.on('error', e => console.error('idle connection:', e.message));
if (process.env.FIXED) pool.on('connect', c => c.on('error', e => console.error('connection:', e.message)));
pool
  .query('create table if not exists items(id text primary key); create table if not exists audit(id text)')
  .then(() =>
    serve(async (method, id) => {
      if (method === 'GET') return (await pool.query('select id from items where id = $1', [id])).rows[0]?.id;
      const client = await pool.connect();
      try {
        await client.query('begin');
        await client.query('insert into items values ($1)', [id]);
        await client.query('insert into audit values ($1)', [id]);
        await client.query('commit');
        return id;
      } catch (e) {
        await client.query('rollback').catch(() => {});
        throw e;
      } finally {
        client.release();
      }
    }),
  );
