[ "$1 $PRICE $(id -un) $PWD" = 'two words $5 nobody /srv' ]
[ "$(cat /shared/flaky)" = "moody 1" ]
[ "$(cat /files/note)" = changed ]
grep -q '^172.29.77.9 ' /shared/hidden
grep -q '^port' /run/secrets/phrase
grep -q '^127.0.0.7.fixed' /etc/hosts
[ "$(getent hosts guard | wc -l)" = 2 ]
getent hosts moody
if getent hosts hidden || getent hosts store || touch /tmp/file; then exit 1; fi
