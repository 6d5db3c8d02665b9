// Serves JSON, and drains when it is stopped. The handler gets the method, the parts of the path and the body.
// It returns the status and the answer, or nothing for status 404.
const http = require('node:http');
const {text} = require('node:stream/consumers');

module.exports = handle => {
  async function answerTo(request) {
    try {
      const body = JSON.parse((await text(request)) || '{}');
      return (await handle(request.method, request.url.slice(1).split('/'), body)) ?? [404, {error: 'not found'}];
    } catch (e) {
      console.error(e.message);
      return [503, {error: 'unavailable'}];
    }
  }

  const server = http.createServer(async (request, response) => {
    const [status, answer] = await answerTo(request);
    response.writeHead(status, {'Content-Type': 'application/json'}).end(JSON.stringify(answer));
  });
  server.listen(8000);
  process.on('SIGTERM', () => server.close(() => process.exit()));
};
