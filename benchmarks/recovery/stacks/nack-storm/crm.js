// Stores contacts durably. While the file /tmp/busy exists, it answers with status 503.
const fs = require('node:fs');
const serve = require('serve-json');

const directory = fs.openSync('/data');
let refused = 0;

function store(file, contact) {
  fs.writeFileSync('/data/new', JSON.stringify(contact), {flush: true});
  fs.renameSync('/data/new', file);
  fs.fsyncSync(directory);
}

setInterval(() => {
  if (refused) console.log(`refused ${refused} requests in a second`);
  refused = 0;
}, 1000);

serve(async (method, [kind, id], body) => {
  if (kind !== 'contacts' || !/^\w+$/.test(id)) return;
  if (fs.existsSync('/tmp/busy')) {
    refused++;
    return [503, {error: 'busy'}];
  }
  const file = `/data/${id}`;
  if (method === 'PUT') store(file, body);
  if (fs.existsSync(file)) return [200, JSON.parse(fs.readFileSync(file))];
});
