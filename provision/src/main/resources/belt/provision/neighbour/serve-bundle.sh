#!/bin/sh
# Serves a bundle to other machines. Standard input has the server class in base64.
: "${archive?}" "${installed?}" "${port?}" "${kept?}" "${source?}"
if [ "$source" = kept ]; then
    exec 3<"$kept" || exit 1
    seconds=0
else
    exec 3<"$archive" || exit 1
    [ "$source" != keep ] || ln -f "$archive" "$kept"
    seconds=60
fi
echo open
read -r class
d=$(mktemp -d) || exit 1
trap 'rm -rf "$d"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -p "$d/belt/provision/neighbour"
printf %s "$class" | base64 -d >"$d/belt/provision/neighbour/PassOn.class"
java=$installed/runtime/bin/java
i=0
until [ -x "$java" ] && [ ! -e "$archive" ]; do
    [ "$source" != kept ] || break
    i=$((i + 1))
    [ $i -lt 600 ] || exit 1
    sleep 0.1
done
"$java" -Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$d" \
    belt.provision.neighbour.PassOn "$port" /proc/self/fd/3 "$seconds"
