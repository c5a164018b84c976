#!/bin/sh
# Replaces the $roots in $directory and, unless it is empty, the $certificate, whose key is on standard input.
# beltd finishes a replacement that was interrupted between the key and the certificate.
: "${directory?}" "${roots?}" "${certificate?}"
set -eu
umask 022
cd "$directory"
printf '%s' "$roots" >ca.pem.next
sync ca.pem.next
mv -f ca.pem.next ca.pem
if [ -n "$certificate" ]; then
    printf '%s' "$certificate" >server.pem.next
    umask 077
    cat >server-key.pem.next
    grep -q -e '-----END' server-key.pem.next
    sync server.pem.next server-key.pem.next
    mv -f server-key.pem.next server-key.pem
    mv -f server.pem.next server.pem
fi
sync .
