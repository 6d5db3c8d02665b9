const serve = require('items-server');
// Storing an object takes 200 ms.
const server = serve((method, id) => new Promise(done => setTimeout(done, 200, id)));
process.on('SIGTERM', () => {
  if (process.env.FIXED) return server.close(() => process.exit(0));
  server.close();
  process.exit(0);
});
