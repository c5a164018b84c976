#!/bin/sh
# Writes a certificate authority (ca.pem) and a server certificate with its key (server.p12) to the working directory.
# certificates.sh SUBJECT-ALTERNATIVE-NAMES PASSWORD
set -eu
issue() {
    name=$1
    shift
    openssl req -x509 -config /dev/null -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
        -subj "/CN=belt test bed $name" -keyout "$name.key" -out "$name.pem" "$@"
}
issue ca -addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign
issue server -CA ca.pem -CAkey ca.key -addext "subjectAltName=$1"
openssl pkcs12 -export -name server -in server.pem -inkey server.key -passout "pass:$2" -out server.p12
rm ca.key server.key
