// Gives each new user a workspace. An event is deleted only after its work is stored.
const {setTimeout: sleep} = require('node:timers/promises');
const {db, broker} = require('./clients');

async function grantWorkspaces() {
  for (;;) {
    try {
      if (!(await broker.xread('COUNT', 1, 'BLOCK', 2000, 'STREAMS', 'users', '0'))) continue;
      for (const [event, [, id]] of await broker.xrange('users', '-', '+', 'COUNT', 20)) {
        await db.query("INSERT INTO grants VALUES ($1, 'default') ON CONFLICT DO NOTHING", [id]);
        await broker.xdel('users', event);
      }
    } catch (e) {
      console.error(e.message);
      await sleep(1000);
    }
  }
}

grantWorkspaces();
