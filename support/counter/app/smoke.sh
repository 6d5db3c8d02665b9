read -r -t 5 answer </dev/tcp/web/8000
echo "$answer"
[[ $answer == visitor* ]]
