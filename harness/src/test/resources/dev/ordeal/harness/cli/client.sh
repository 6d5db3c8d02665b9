#!/bin/bash
# A client program for store.py: client.sh HOST PORT
pattern='"f":"([a-z]+)","id":([0-9]+),"key":"([^"]+)","value":([^}]+)'
while read -r line && [[ $line =~ $pattern ]]; do
  read -r f id key value <<< "${BASH_REMATCH[*]:1}"
  exec 3<> "/dev/tcp/$1/$2" || exit
  if [ "$f" = read ]; then
    printf 'GET /%s HTTP/1.0\r\n\r\n' "$key" >&3
  else
    printf 'PUT /%s HTTP/1.0\r\nContent-Length: %s\r\n\r\n%s' "$key" ${#value} "$value" >&3
  fi
  read -r -N 1000 answer <&3
  body=${answer##*$'\n'}
  [[ $body =~ ^[0-9]+$ ]] || body=null
  echo "{\"id\":$id,\"type\":\"ok\",\"value\":$body}"
done
