#!/bin/sh
# Prints the checksum of a file, or why it cannot be read.
: "${path?}"
if [ -d "$path" ]; then echo folder
elif [ ! -e "$path" ]; then echo none
elif [ ! -r "$path" ]; then echo closed
else echo "file $(sha1sum <"$path" | cut -d' ' -f1)"; fi
