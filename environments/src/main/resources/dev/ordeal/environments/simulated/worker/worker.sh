# Runs a worker in its container. Arguments: the agent's jar, the worker's socket, and its command.
set -eu
agent=$1 socket=$2
shift 2
# The JVM deletes the jar while it is open, which a shared folder may not support.
cp "$agent" "${socket%/*}"

# Standard input ends with the launcher, however that ends. The subshell keeps the relay from
# being a child of the JVM, which waits for the processes that it traces.
exec 3<&0
({ cat <&3 || true; kill -TERM $$; sleep 20; kill -KILL $$; } | socat -b 65536 STDIO "UNIX-LISTEN:$socket" &)
until [ -S "$socket" ]; do sleep 0.01; done
exec "$@" </dev/null >&2 3<&-
