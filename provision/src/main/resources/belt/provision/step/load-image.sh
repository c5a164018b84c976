#!/bin/sh
# Loads an image archive from standard input into the engine.
: "${engine_socket?}" "${docker_socket?}"
s=$engine_socket
docker -H unix://"$s" version >/dev/null 2>&1 || s=$docker_socket
docker -H unix://"$s" load -q || { e=$?; docker -H unix://"$s" version >&2; exit $e; }
