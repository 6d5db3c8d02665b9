const serve = require('items-server');
const knex = require('knex')({client: 'mysql', connection: {host: 'db', user: 'root', database: 'app'}}),
  fixed = process.env.FIXED;
const tables = ['items', ...Array.from({length: 29}, (_, i) => 'table' + i)];
const migrationSource = {
  getMigrations: async () => tables,
  getMigrationName: t => t,
  getMigration: async t => ({
    up: k => {
      console.log('migrating', t);
      return k.raw(`create table ${fixed ? 'if not exists' : ''} ${t} (id varchar(40) primary key)`);
    },
    down: k => k.schema.dropTable(t),
  }),
};
(async () => {
  if (fixed) await knex.migrate.forceFreeMigrationsLock({migrationSource});
  await knex.migrate.latest({migrationSource});
  serve(async (method, id) =>
    method === 'GET' ? (await knex('items').where({id}).first())?.id : (await knex('items').insert({id}), id),
  );
})().catch(e => {
  console.error(e.message);
  process.exit(1);
});
