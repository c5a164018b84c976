#!/bin/bash
# Copies this host's Python with Django and its driver for PostgreSQL, and their libraries, to the working directory.
python=$(readlink -f /usr/bin/python3)
modules=("usr/lib/${python##*/}")
for module in django asgiref sqlparse pytz psycopg2; do
    [[ ! -d /usr/lib/python3/dist-packages/$module ]] || modules+=("usr/lib/python3/dist-packages/$module")
done
tar -ch -C / --exclude={contrib,locale/[!e_]*,test,'config-3*',pytz/zoneinfo,sitecustomize.py} "${modules[@]}" | tar -x
cp -L --parents /usr/share/zoneinfo/{UTC,zone1970.tab,tzdata.zi} .
install -D "$python" usr/bin/python3
mapfile -t libraries < <(find usr -name '*.so' -exec ldd "$python" {} + | grep -o '/[^ ]* (' | cut -d' ' -f1 | sort -u)
cp -L --parents "${libraries[@]}" .
