#!/bin/sh
# Runs HAProxy, installing it if needed. Running proxies are replaced only if the last line changes.
trap 'exit 0' USR1 # lets an installation finish when the task is replaced
(
    flock 9
    if ! command -v haproxy >/dev/null && ensure_program haproxy; then
        { systemctl disable --now haproxy || update-rc.d haproxy disable; } >/dev/null 2>&1
    fi
) 9>/run/belt-proxy.lock
command -v haproxy >/dev/null || { echo 'haproxy is not on this node, and could not be installed' >&2; exit 1; }
PROXY_ROOT=/run/belt-proxy-root
mkdir -p "$PROXY_ROOT"
# Buffers of 72 KiB may take a quarter of the node's memory.
read -r _ memory_kib _ </proc/meminfo
PROXY_BUFFERS=$((memory_kib / 4 / 72))
PROXY_STREAMS=$((PROXY_BUFFERS < 2400 ? 24 : PROXY_BUFFERS > 10000 ? 100 : PROXY_BUFFERS / 100))
export PROXY_ROOT PROXY_BUFFERS PROXY_STREAMS
# Buffers of this size overflow HAProxy's own cache. By default, glibc would return them to the kernel between requests.
export GLIBC_TUNABLES=glibc.malloc.trim_threshold=8388608:glibc.malloc.tcache_count=512
[ ! -e /proc/net/if_inet6 ] || export PROXY_IPV6=1
set -- -f "$BELT_FILES/haproxy.cfg"
[ ! -d "$BELT_FILES/users" ] || set -- "$@" -f "$BELT_FILES/users"
exec haproxy -db "$@"
