#!/bin/sh
# Functions that install packages. They work with and without set -e.
: "${manager?}"
# pacman fails at once if its lock exists, and leaves the lock behind when it is killed.
await_pacman() (
    tries=0
    while [ -e /var/lib/pacman/db.lck ] && [ "$tries" -lt 300 ]; do
        # In a task, process 1 is a shell and the machine's processes are not visible.
        grep -qsx sh /proc/1/comm || grep -qsE '^(pacman|pamac.*|packagekitd)$' /proc/[0-9]*/comm || rm -f /var/lib/pacman/db.lck
        tries=$((tries + 1))
        sleep 2
    done
)

# Runs the package manager without prompts, waiting for its lock. dnf and yum wait by default.
run_manager() {
    case $manager in
    apt-get)
        DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 \
            -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
        ;;
    dnf | yum) "$manager" -y -q "$@" ;;
    zypper) ZYPP_LOCK_TIMEOUT=600 zypper -n -q "$@" ;;
    apk) apk -q --wait 600 "$@" ;;
    pacman) await_pacman && pacman --noconfirm "$@" ;;
    *) echo "no supported package manager was found" >&2 && return 1 ;;
    esac
}

refresh_lists() (
    case $manager in
    apt-get)
        tries=0
        until output=$(LC_ALL=C run_manager update 2>&1); do
            echo "$output"
            tries=$((tries + 1))
            # The lists have a separate lock, which apt does not wait for.
            case $output in
            *"not get lock"*) [ "$tries" -lt 120 ] || exit 100 ;;
            *) [ "$tries" -lt 6 ] || exit 100 ;;
            esac
            sleep 5
        done
        ;;
    zypper) run_manager refresh ;;
    apk) run_manager update ;;
    pacman) run_manager -Sy ;;
    *) run_manager makecache ;;
    esac
)

finish_interrupted() {
    [ "$manager" != apt-get ] || DEBIAN_FRONTEND=noninteractive dpkg --force-confold --configure -a >/dev/null 2>&1 || :
}

# Usage: install_packages yes|no|default [OPTION...] PACKAGE...
# The first argument selects recommended packages. The lists are refreshed only after a failure.
install_packages() (
    recommended=$1
    shift
    case $manager:$recommended in
    apt-get:yes) set -- --install-recommends "$@" ;;
    apt-get:no) set -- --no-install-recommends "$@" ;;
    zypper:yes) set -- --recommends "$@" ;;
    zypper:no) set -- --no-recommends "$@" ;;
    esac
    case $manager in
    apt-get)
        if command -v cloud-init >/dev/null; then timeout 600 cloud-init status --wait >/dev/null 2>&1 || :; fi
        finish_interrupted
        run_manager install "$@" || { refresh_lists && run_manager install "$@"; }
        ;;
    zypper)
        run_manager install "$@" || {
            status=$?
            # Installed, but a restart is advised or a repository was skipped.
            case $status in 102 | 103 | 106) ;; *) exit "$status" ;; esac
        }
        ;;
    apk) run_manager add "$@" || { refresh_lists && run_manager add "$@"; } ;;
    pacman)
        # Refreshing existing lists would cause a partial upgrade, which Arch does not support.
        ls /var/lib/pacman/sync/*.db >/dev/null 2>&1 || refresh_lists || exit
        run_manager -S --needed "$@" || {
            echo "if the mirrors no longer have these versions: pacman -Syu, then restart the machine" >&2
            exit 1
        }
        ;;
    *) run_manager install "$@" ;;
    esac
)
