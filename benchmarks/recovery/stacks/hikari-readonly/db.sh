mkdir -p /run/mysqld; chown mysql /run/mysqld /data
[ -e /data/ready ] || { rm -rf /data/*; cp -a /var/lib/mysql/. /data/; touch /data/ready; }
exec mariadbd --user=mysql --datadir=/data --bind-address=0.0.0.0 --skip-name-resolve --init-file=/stack/init.sql
