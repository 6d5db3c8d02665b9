#!/bin/sh
# Stands first on the PATH of tests on the host, as docker and as docker-compose, and is the real
# docker's plugin for Compose. It leads Compose to Ordeal's copy of the stack, whatever files and
# project the tests name: with the user's own file, `run` would mount the user's data.
# Its settings are in a file, since tools such as tox pass on few variables.
. "${0%/*}/variables"
if [ "${1:-}" = docker-cli-plugin-metadata ]; then
  echo '{"SchemaVersion": "0.1.0", "Vendor": "Ordeal"}'
  exit
fi
subcommand() {
  while [ $# -gt 1 ]; do
    case $1 in
      -c | --context | -H | --host | -l | --log-level | --config | --tlscacert | --tlscert | --tlskey) shift 2 ;;
      -*) shift ;;
      *) break ;;
    esac
  done
  echo "${1:-}"
}
# Prints the port that Ordeal holds. The one that Compose knows changes, and belongs to one copy.
held_port() {
  index=1 protocol=tcp words=
  while shift && [ $# -gt 0 ]; do
    case $1 in
      --index) shift && index=$1 ;;
      --protocol) shift && protocol=$1 ;;
      --index=*) index=${1#*=} ;;
      --protocol=*) protocol=${1#*=} ;;
      *) words=${words:+$words }$1 ;;
    esac
  done
  while read -r service replica port address; do
    [ "$service $replica $port" = "${words% *} $index ${words#* }/$protocol" ] && echo "$address" && return
  done <"${0%/*}/ports"
  return 1
}
# A plugin gets all arguments of docker.
if [ "${0##*/}" = docker ] || [ -n "${DOCKER_CLI_PLUGIN_ORIGINAL_CLI_COMMAND:-}" ]; then
  unset DOCKER_CLI_PLUGIN_ORIGINAL_CLI_COMMAND DOCKER_CLI_PLUGIN_SOCKET
  if [ "$(subcommand "$@")" != compose ]; then
    # Only one copy could have a container_name, so Ordeal begins again with one.
    for name in $ORDEAL_NAMES; do
      case " $* " in *[!a-zA-Z0-9_.-]"$name"[!a-zA-Z0-9_.-]*) echo "$name" >"${0%/*}/named" && exit 1 ;; esac
    done
    exec docker "$@"
  fi
  until [ "$1" = compose ]; do shift; done
  shift
fi
while [ $# -gt 1 ]; do
  case $1 in
    -f | --file | -p | --project-name | --project-directory | --env-file | --profile | --ansi | --progress | --parallel | --log-level) shift 2 ;;
    -*) shift ;;
    *) break ;;
  esac
done
case ${1:-} in
  up | down | create | rm | start | stop | restart | kill | scale)
    echo "$1" >"${0%/*}/refused"
    echo "Ordeal starts and stops this stack: take 'docker compose $1' out of the tests" >&2
    exit 1
    ;;
  run)
    # It would start a service that a fault has stopped. Compose 1 takes the option only once.
    case " $* " in *" --no-deps "*) ;; *) shift && set -- run --no-deps "$@" ;; esac
    ;;
  port) held_port "$@" && exit ;;
esac
unset COMPOSE_PROFILES
exec $ORDEAL_COMPOSE --project-name "$COMPOSE_PROJECT_NAME" --project-directory "$ORDEAL_FOLDER" --file "${0%/*}/compose.json" "$@"
