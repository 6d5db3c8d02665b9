#!/bin/bash
# All workloads, as in leader.js, in plain bash: requests are taken apart with regular expressions.
# The first argument names the workload; 'wrong' after it has the same meaning as there.
workload=$1 wrong=$2
declare -A elements values previous lengths messages waiting
sum=0 sent=0

# Sets 'field' to a field of the request: a text, a number or null.
field() { [[ $request =~ \"$1\":(\"[^\"]*\"|-?[0-9]+|null) ]] && field=${BASH_REMATCH[1]}; }

list() { local IFS=,; echo "[$*]"; }

# Sets 'answer' to the fields of the reply to 'request'.
execute() {
  local type rest key value from part=
  [[ $request =~ \"type\":\"([a-z_]+)\" ]] && type=${BASH_REMATCH[1]}
  answer="\"type\":\"${type}_ok\""
  case $type in
    echo) field echo; [[ $wrong ]] && field=\"${field:1:14}\"; answer+=",\"echo\":$field" ;;
    generate) sum=$((sum + 1)); [[ $wrong ]] && sum=$((SRANDOM % 100)); answer+=",\"id\":$sum" ;;
    broadcast) field message; elements[$field]=1 ;;
    add) if field element; then elements[$field]=1; else field delta; sum=$((sum + field)); fi ;;
    read)
      case $workload in
        broadcast) answer+=",\"messages\":$(list "${!elements[@]}")" ;;
        g-set) answer+=",\"value\":$(list "${!elements[@]}")" ;;
        lin-kv) field key; answer+=",\"value\":${values[$field]:-null}" ;;
        *) answer+=",\"value\":$sum" ;;
      esac ;;
    write) field key; key=$field; field value; values[$key]=$field ;;
    cas)
      field key; key=$field; field from
      if [[ ${values[$key]:-null} == "$field" ]]; then
        field to; values[$key]=$field
      else
        answer='"type":"error","code":22,"text":"it has another value"'
      fi ;;
    txn)
      rest=$request
      while [[ $rest =~ \[\"(r|w|append)\",([0-9]+),(null|[0-9]+)\](.*) ]]; do
        key=${BASH_REMATCH[2]} value=${BASH_REMATCH[3]} rest=${BASH_REMATCH[4]}
        case ${BASH_REMATCH[1]} in
          r)
            from=${values[$key]}
            [[ $wrong ]] && from=${previous[$key]}
            part+=",[\"r\",$key,${from:-null}]"
            continue ;;
          w) part+=",[\"w\",$key,$value]" ;;
          append)
            part+=",[\"append\",$key,$value]"
            from=${values[$key]%]}; value="${from:-[}${from:+,}$value]" ;;
        esac
        previous[$key]=${values[$key]}
        values[$key]=$value
      done
      answer+=",\"txn\":[${part:1}]" ;;
    send)
      field key; key=$field; field msg
      value=${lengths[$key]:-0}; messages[$key $value]=$field; lengths[$key]=$((value + 1))
      answer+=",\"offset\":$value" ;;
    poll)
      rest=$request
      while [[ $rest =~ (\"[0-9]+\"):([0-9]+)(.*) ]]; do
        key=${BASH_REMATCH[1]} from=${BASH_REMATCH[2]} rest=${BASH_REMATCH[3]} value=
        [[ $wrong && $from -lt $((lengths[$key] - 2)) ]] && from=$((lengths[$key] - 2))
        for ((; from < ${lengths[$key]:-0}; from++)); do value+=",[$from,${messages[$key $from]}]"; done
        part+=",$key:[${value:1}]"
      done
      answer+=",\"msgs\":{${part:1}}" ;;
    commit_offsets)
      rest=$request
      while [[ $rest =~ (\"[0-9]+\"):([0-9]+)(.*) ]]; do
        values[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]} rest=${BASH_REMATCH[3]}
      done ;;
    list_committed_offsets)
      [[ $request =~ \"keys\":\[([^]]*)\] ]] && rest=${BASH_REMATCH[1]}
      for key in ${rest//,/ }; do [[ ${values[$key]} ]] && part+=",$key:${values[$key]}"; done
      answer+=",\"offsets\":{${part:1}}" ;;
  esac
}

send() { printf '{"src":"%s","dest":"%s","body":{%s}}\n' "$me" "$1" "$2"; }

# Passes a request on to the leader, for a client and the number of its request.
ask() {
  sent=$((sent + 1))
  waiting[$sent]="$2"
  send "$leader" "\"type\":\"ask\",\"msg_id\":$sent,\"request\":$1"
}

while IFS= read -r line; do
  [[ $line =~ \"src\":\"([^\"]*)\" ]] && src=${BASH_REMATCH[1]}
  [[ $line =~ \"body\":(\{.*\})\}$ ]] && request=${BASH_REMATCH[1]}
  [[ $request =~ .*\"msg_id\":([0-9]+) ]] && id=${BASH_REMATCH[1]}
  case $request in
    *'"type":"init"'*)
      [[ $line =~ \"node_id\":\"([^\"]*)\",\"node_ids\":\[\"([^\"]*)\" ]]
      me=${BASH_REMATCH[1]} leader=${BASH_REMATCH[2]}
      send "$src" "\"type\":\"init_ok\",\"in_reply_to\":$id" ;;
    *'"type":"ask"'*)
      [[ $request =~ \"msg_id\":([0-9]+),\"request\":(\{.*\})\}$ ]]
      id=${BASH_REMATCH[1]} request=${BASH_REMATCH[2]}
      execute
      send "$src" "\"type\":\"ask_ok\",\"in_reply_to\":$id,\"answer\":{$answer}" ;;
    *'"type":"ask_ok"'*)
      [[ $request =~ \"in_reply_to\":([0-9]+),\"answer\":\{(.*)\}\}$ ]]
      read -r src id <<<"${waiting[${BASH_REMATCH[1]}]}"
      [[ $src ]] && send "$src" "${BASH_REMATCH[2]},\"in_reply_to\":$id" ;;
    *)
      if [[ $me == "$leader" || $request == *'"type":"topology"'* ]]; then
        execute
        send "$src" "$answer,\"in_reply_to\":$id"
      elif [[ $wrong && $request =~ \"type\":\"(broadcast|add|write|commit_offsets)\" ]]; then
        send "$src" "\"type\":\"${BASH_REMATCH[1]}_ok\",\"in_reply_to\":$id"
        ask "$request" ""
      else
        ask "$request" "$src $id"
      fi ;;
  esac
done
