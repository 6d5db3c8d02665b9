// Keeps all items in one JSON file, and rewrites that file for each new one.
const fs = require('fs');
const serve = require('items-server');
const file = '/data/items.json';

function save(items) {
  if (!process.env.FIXED) return fs.writeFileSync(file, JSON.stringify(items));
  const descriptor = fs.openSync(file + '.new', 'w');
  fs.writeFileSync(descriptor, JSON.stringify(items));
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
  fs.renameSync(file + '.new', file);
}

if (!fs.existsSync(file)) save([]);
serve(async (method, id) => {
  const items = JSON.parse(fs.readFileSync(file));
  if (method === 'GET') return items.find(each => each === id);
  save([...items, id]);
  return id;
});
