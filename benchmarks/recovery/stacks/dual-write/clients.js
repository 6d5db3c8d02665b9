const {Redis} = require('ioredis');
const {Pool} = require('pg');

const db = new Pool({host: 'db', user: 'postgres', connectionTimeoutMillis: 3000, query_timeout: 4000});
db.on('error', e => console.error('db:', e.message));

const broker = new Redis({
  host: 'broker',
  maxRetriesPerRequest: 1,
  commandTimeout: 3000,
  connectTimeout: 3000,
  socketTimeout: 5000,
  retryStrategy: () => 500,
});
broker.on('error', e => console.error('broker:', e.message));

module.exports = {db, broker};
