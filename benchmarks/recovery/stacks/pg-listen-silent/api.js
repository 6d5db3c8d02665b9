const serve = require('items-server');
const {Pool, Client} = require('pg'),
  seen = new Set();
const config = {
  connectionString: 'postgres://postgres@db/postgres',
  query_timeout: 3000,
  connectionTimeoutMillis: 3000,
};
const pool = new Pool(config).on('error', e => console.error('idle connection:', e.message));
function listen() {
  const client = new Client(config);
  let over, beat;
  const again = e => {
    if (over) return;
    over = true;
    clearInterval(beat);
    console.error('listener:', e.message);
    client.connection.stream.destroy();
    setTimeout(listen, 1000);
  };
  client.on('error', again).on('notification', n => seen.add(n.payload));
  client
    .connect()
    .then(() => client.query('listen items'))
    .then(() => {
      if (process.env.FIXED) beat = setInterval(() => client.query('select 1').catch(again), 5000);
    }, again);
}
listen();
serve(async (method, id) =>
  method === 'GET' ? (seen.has(id) ? id : null) : (await pool.query("select pg_notify('items', $1)", [id]), id),
);
