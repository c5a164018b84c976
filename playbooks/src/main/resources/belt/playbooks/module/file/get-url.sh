#!/bin/sh
# Downloads a file unless it is current. Follows set-permissions.sh.
: "${url?}" "${dest?}" "${want?}" "${sum?}" "${force?}" "${curl_config?}" "${validate_certs?}" "${timeout?}"
command -v curl >/dev/null || { echo 'the node has no curl: install it with package' >&2; exit 1; }
[ ! -d "$dest" ] || dest="${dest%/}/$(basename "${url%%\?*}")"
if [ -n "$want" ] && [ -f "$dest" ] && [ "$($sum <"$dest" | cut -d' ' -f1)" = "$want" ]; then
    : # it is there
else
    t=$(mktemp "$dest.XXXXXX")
    trap 'rm -f "$t"' EXIT
    set --
    [ "$validate_certs" = yes ] || set -- -k
    case $url in
    http*) [ ! -f "$dest" ] || [ -n "$want" ] || [ "$force" = yes ] || set -- "$@" -z "$dest" ;;
    esac # elsewhere curl would not tell an unchanged file from an empty one
    code=$(printf '%s\n' "$curl_config" | curl -K - -fsSL -m "$timeout" "$@" -o "$t" -w '%{http_code}' "$url")
    if [ -n "$want" ] && [ "$($sum <"$t" | cut -d' ' -f1)" != "$want" ]; then
        echo "the checksum of $url is $($sum <"$t" | cut -d' ' -f1)" >&2
        exit 1
    fi
    if [ "$code" != 304 ] && ! cmp -s "$t" "$dest"; then
        if [ -f "$dest" ]; then chmod "$(stat -c %a "$dest")" "$t"; chown "$(stat -c %u:%g "$dest")" "$t"
        else chmod '=rw' "$t"; fi
        mv "$t" "$dest"
        changed=yes
    fi
fi
set_permissions "$dest"
echo "dest=$dest"
echo "changed=$changed"
