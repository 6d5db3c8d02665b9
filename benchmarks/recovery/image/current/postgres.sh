# Starts PostgreSQL on the volume /data. The first start loads the stack's schema.sql, which has a statement a line.
set -e
PATH=/usr/lib/postgresql/15/bin:$PATH
export PGDATA=/data/pg
as_postgres="setpriv --reuid postgres --regid postgres --init-groups"

chown postgres /data
if [ ! -e /data/ready ]; then
  rm -rf $PGDATA
  $as_postgres initdb -N -A trust >/dev/null
  printf 'host all all all trust\nhost replication all all trust\n' >>$PGDATA/pg_hba.conf
  $as_postgres postgres --single postgres <schema.sql >/dev/null
  sync -f /data
  touch /data/ready
  sync /data
fi
rm -f $PGDATA/postmaster.pid /var/run/postgresql/.s.PGSQL.*
exec $as_postgres postgres -c 'listen_addresses=*' -c wal_keep_size=256MB -c idle_in_transaction_session_timeout=10s
