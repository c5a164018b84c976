#!/bin/sh
# Follows packages.sh and export-proxy.sh. The subshell keeps the proxy settings from the caller.
ensure_program() (
    if command -v "$1" >/dev/null; then exit 0; fi
    echo "installing $1"
    export_proxy
    install_packages no "$1" || :
    command -v "$1" >/dev/null
)
