const serve = require('items-server');
serve(async (method, id) => id);
