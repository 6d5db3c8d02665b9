const serve = require('items-server');
const Redis = require(process.env.FIXED ? 'ioredis' : 'ioredis-old');
const redis = new Redis({
  sentinels: [{host: 'sentinel', port: 26379}],
  name: 'main',
  failoverDetector: !!process.env.FIXED,
});
redis.on('error', e => console.error('redis:', e.message));
serve(async (method, id) => (method === 'GET' ? redis.get(id) : (await redis.set(id, id), id)));
