#!/bin/sh
# measure.sh DIRECTORY
# Prints the disk usage in KiB, the total length of the files in bytes, the bytes in holes, and the bytes that the largest file uses.
# These are estimates: files may come and go meanwhile.
set -eu
cd "$1"
# The content of an adopted bind mount is a link to the original.
case $(readlink content) in
*/belt-adopted/*) set -- content ;;
*) set -- . ;;
esac
du -skH "$1" 2>/dev/null | cut -f1
find -H "$1" -type f -exec stat -L -c '%s %b' {} + 2>/dev/null |
    awk '{ bytes += $1; hole = $1 - $2 * 512; if (hole >= 4096) holes += hole; if ($2 > blocks) blocks = $2 }
        END { printf "%.0f\n%.0f\n%.0f\n", bytes, holes, blocks * 512 }'
