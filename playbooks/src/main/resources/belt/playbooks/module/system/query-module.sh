#!/bin/sh
# Prints whether a kernel module is loaded, and whether it is loaded at boot.
: "${file?}" "${module?}"
if grep -q "^$(echo "$module" | tr - _) " /proc/modules ||
    grep -q "/$module\.ko" "/lib/modules/$(uname -r)/modules.builtin" 2>/dev/null
then echo loaded; else echo no; fi
[ -e "$file" ] && echo kept || echo no
