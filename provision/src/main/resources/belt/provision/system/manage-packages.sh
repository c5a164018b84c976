#!/bin/sh
# Functions that query, upgrade and remove packages. Follows packages.sh.
: "${manager?}"
# Usage: is_installed NAME[=VERSION]
is_installed() (
    case $manager in
    apt-get)
        case $1 in *=*) version=${1#*=} ;; *) version='*' ;; esac
        # shellcheck disable=SC2254 # the version may contain wildcards
        case $(dpkg-query -W -f='${db:Status-Status}=${Version}\n' "${1%%=*}" | head -n 1) in
        installed=$version) ;;
        *) false ;;
        esac
        ;;
    apk) apk info -e "$1" ;;
    pacman) pacman -Qq "$1" ;;
    *)
        name=$(echo "$1" | sed 's/=/-/')
        rpm -q "$name" || rpm -q --whatprovides "$name"
        ;;
    esac >/dev/null 2>&1
)

# Takes the arguments of install_packages.
install_missing() (
    recommended=$1 missing=no
    shift
    for word; do
        shift
        case $word in
        -*) ;;
        *) if is_installed "$word"; then continue; else missing=yes; fi ;;
        esac
        set -- "$@" "$word"
    done
    [ "$missing" = no ] || install_packages "$recommended" "$@"
)

# Takes the arguments of install_packages.
install_newest() {
    case $manager in
    apk) shift && install_packages default -u "$@" ;;
    dnf | yum) install_packages "$@" && shift && change_packages upgrade "$@" ;;
    *) install_packages "$@" ;;
    esac
}

# Usage: upgrade_packages full|safe [OPTION...]
upgrade_packages() {
    case $manager:$1 in
    apt-get:full) shift && change_packages dist-upgrade "$@" ;;
    apt-get:*) shift && change_packages upgrade --with-new-pkgs "$@" ;;
    zypper:*) shift && change_packages update "$@" ;;
    pacman:*) shift && change_packages -Su "$@" ;;
    *) shift && change_packages upgrade "$@" ;;
    esac
}

# zypper cannot do this, and apk does it automatically.
remove_unneeded() (
    case $manager in
    apt-get | dnf | yum) run_manager autoremove ;;
    pacman)
        names=$(pacman -Qdtq) || exit 0
        # shellcheck disable=SC2086 # a list of packages
        run_manager -Rns $names
        ;;
    esac
)

# Prints the installed ones of the given packages, a comma, and those that apt installed as dependencies.
query_packages() (
    command -v "$manager" >/dev/null || exit 0
    names=' '
    for name; do
        if is_installed "$name"; then echo "$name"; fi
        names="$names${name%%=*} "
    done
    echo ,
    [ "$manager" = apt-get ] || exit 0
    awk -v RS= -v names="$names" '/Auto-Installed: 1/ && index(names, " " $2 " ") { print $2 }' /var/lib/apt/extended_states 2>/dev/null || :
)
