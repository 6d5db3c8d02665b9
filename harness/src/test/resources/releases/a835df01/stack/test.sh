# The smoke test, from your own machine. It needs the port of host.yml.
address=$(docker compose port web 8000) || exit
read -r -t 5 answer <"/dev/tcp/${address/://}"
echo "$answer"
[[ $answer == visitor* ]]
