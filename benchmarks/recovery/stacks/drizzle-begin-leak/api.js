const serve = require('items-server');
const {Pool} = require('pg'),
  {drizzle} = require('drizzle-orm/node-postgres'),
  {sql} = require('drizzle-orm');
const pool = new Pool({
  connectionString: 'postgres://postgres@db/postgres',
  query_timeout: 3000,
  connectionTimeoutMillis: 3000,
});
pool.on('error', () => {}).on('connect', c => c.on('error', e => console.error('connection:', e.message)));
const db = drizzle(pool);
async function transaction(work) {
  if (!process.env.FIXED) return db.transaction(work);
  const client = await pool.connect();
  let failure;
  try {
    return await drizzle(client).transaction(work);
  } catch (e) {
    throw (failure = e);
  } finally {
    client.release(failure);
  }
}
db.execute(sql`create table if not exists items(id text primary key); create table if not exists audit(id text)`).then(
  () =>
    serve(async (method, id) => {
      if (method === 'GET') return (await db.execute(sql`select id from items where id = ${id}`)).rows[0]?.id;
      await transaction(async tx => {
        await tx.execute(sql`insert into items values (${id})`);
        await tx.execute(sql`insert into audit values (${id})`);
      });
      return id;
    }),
);
