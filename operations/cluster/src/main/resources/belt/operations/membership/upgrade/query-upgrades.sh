#!/bin/sh
# Prints the available upgrades. Follows inspect-packages.sh.
# shellcheck disable=SC2086 # package lists are split into words
: "${REFRESH?}" "${manager?}" "${engine?}" "${parts?}" "${release?}"
unread=
refresh() { [ "$REFRESH" = no ] || "$@" >/dev/null || unread=yes; }
simulate() { run_manager -s "$@" | sed -n 's/^Inst \([^ ]*\) [^(]*(\([^ ]*\).*/\1 \2/p'; }
case $manager in # a line for each package: its name and its newer version
    apt-get)
        refresh run_manager -o APT::Update::Error-Mode=any update
        all=$({ simulate upgrade --with-new-pkgs; simulate --only-upgrade install $parts; } | sort -u) ;;
    zypper)
        refresh refresh_lists
        all=$(zypper -q -n list-updates | awk -F' *[|] *' '/^v / { print $3, $5 }') ;;
    dnf | yum)
        all=$($manager -q $release check-update) || [ $? = 100 ] || unread=yes
        all=$(echo "$all" | awk '/^Obsoleting/ { exit } NF == 3 { sub(/[.][^.]*$/, "", $1); print $1, $2 }') ;;
    apk)
        refresh refresh_lists
        all=$(apk version -l '<' | awk 'NR > 1 { sub(/-[^-]*-r[0-9]*$/, "", $1); print $1, $3 }') ;;
    pacman)
        refresh refresh_lists
        parts= # they are upgraded with all others only
        all=$(pacman -Qu || true) ;;
esac
[ -z "$unread" ] || [ -n "$all" ] || exit 1 # it is not known to be up to date
newer= others=
for part in $parts; do
    version=$(echo "$all" | awk -v p=$part '$1 == p { print $2; exit }')
    [ -n "$version" ] || continue
    if [ $part = "$engine" ]; then newer=$version; else others="${others:+$others and }$part $version"; fi
done
[ -z "$others" ] || newer="${newer:-the same} with $others"
echo "engine=$newer"
echo "packages=$(echo "$all" | grep -c .)"
needs_reboot && echo reboot=yes || echo reboot=no
# A simulation that fails shows nothing, so the upgrade may then remove nothing.
removals() {
    case $manager in
        apt-get) [ $# = 0 ] || list_removals install --only-upgrade "$@" ;;
        zypper) list_removals update "$@" ;;
        *) list_removals $release upgrade "$@" ;;
    esac 2>/dev/null | tr '\n' ' '
}
[ -z "$newer" ] || echo "engine-removals=$(removals $parts)"
[ -z "$all" ] || echo "system-removals=$(removals)"
