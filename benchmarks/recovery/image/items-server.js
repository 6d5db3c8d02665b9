// Serves /items/ID. The handler gets the method and the ID, and returns the body, or nothing for status 404.
module.exports = handle =>
  require('http')
    .createServer(async (request, response) => {
      try {
        const body = await handle(request.method, request.url.split('/').pop());
        response.statusCode = body == null ? 404 : 200;
        response.end(body ?? '');
      } catch (e) {
        console.error(request.method, 'failed:', e.cause?.message ?? e.message);
        response.statusCode = 500;
        response.end();
      }
    })
    .listen(8000);
