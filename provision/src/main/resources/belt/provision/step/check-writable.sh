#!/bin/sh
# Prints the system directories that cannot be written to, with the reason.
LC_ALL=C
export LC_ALL
for d in /etc /opt /usr /var /tmp; do
    f=$d/.belt-$$
    why=$({ head -c 65536 /dev/zero >"$f"; } 2>&1) || {
        echo "$d: ${why##*: }"
        [ -w "$d" ] || df -P "$d" | {
            read -r _ && read -r from _ _ _ _ at && echo "read-only $from $at"
        }
    }
    rm -f "$f" 2>/dev/null
done
