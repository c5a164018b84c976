#!/bin/sh
# Downloads a bundle from another machine. Standard input has its address and the token.
: "${file?}" "${port?}" "${sha256?}"
umask 077
read -r host
read -r token
part=$file.part
: >"$part" || exit 1
if command -v bash >/dev/null; then
    token=$token bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "%s\n" "$token" >&3 && exec cat <&3' \
        "$host" "$port" >"$part" 2>/dev/null &
else
    printf '%s\n' "$token" | nc "$host" "$port" >"$part" 2>/dev/null &
fi
fetch=$!
{
    last=0
    idle=0
    while [ $idle -lt 5 ]; do
        sleep 1 >/dev/null 2>&1
        now=$(wc -c <"$part")
        echo "$now"
        idle=$((idle + 1))
        [ "$now" = "$last" ] || idle=0
        last=$now
    done
    kill $fetch
} 2>/dev/null &
watch=$!
wait $fetch 2>/dev/null
kill $watch 2>/dev/null
if [ "$(sha256sum <"$part" | cut -d' ' -f1)" = "$sha256" ]; then
    mv "$part" "$file"
else
    echo "got $(wc -c <"$part") bytes" >&2
    rm -f "$part"
    exit 1
fi
