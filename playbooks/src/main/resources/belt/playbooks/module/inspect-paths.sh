#!/bin/sh
# Prints the type, mode, owner and content digest of each argument.
for p in "$@"; do
if [ -L "$p" ]; then echo "link $(umask) - $(readlink "$p")"
elif [ -d "$p" ]; then echo "folder $(stat -c '%a %U:%G' "$p")"
elif [ -f "$p" ]; then s=$(sha256sum <"$p"); echo "file $(stat -c '%a %U:%G' "$p") ${s%% *}"
elif [ -e "$p" ]; then echo "other $(stat -c '%a %U:%G' "$p")"
else
    d=$p
    while [ -n "${d%/*}" ] && [ ! -d "${d%/*}" ]; do d=${d%/*}; done
    echo "none $(umask) - $d"
fi
done
