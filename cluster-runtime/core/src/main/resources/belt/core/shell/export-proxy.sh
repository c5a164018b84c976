#!/bin/sh
# Exports the proxy variables of the machine and of belt.
export_proxy() {
    eval "$(grep -shiE '^(export )?(https?|no)_proxy=' /etc/environment /etc/belt/proxy.env | tr -d "\"'" |
        awk -F= '{ v = substr($0, length($1) + 2); sub(/.* /, "", $1); print "export " tolower($1) "=\047" v "\047" }')"
}
