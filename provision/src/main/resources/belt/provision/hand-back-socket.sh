#!/bin/sh
# Returns Docker's socket path to the engine.
: "${socket?}" "${shared?}" "${engine?}" "${holder?}"
if [ "$socket" -ef "$shared" ]; then
    [ -S "$engine" ] && mv -f "$engine" "$socket" || rm -f "$socket"
fi
read -r p _ <"$holder" && kill "$p" || :
