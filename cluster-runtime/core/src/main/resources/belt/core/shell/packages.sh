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

# Simulates a command of the package manager, and prints the installed packages that it would remove or replace with others.
list_removals() (
    export LC_ALL=C
    status=0
    case $manager in
    # apt's simulation ignores the lock, and can fail during another installation. --no-remove then protects the real run.
    apt-get) output=$(run_manager -s "$@" 2>&1) || exit 0 ;;
    apk) output=$(apk --wait 600 "$@" --simulate 2>&1) ;;
    dnf | yum) output=$("$manager" --assumeno "$@" 2>&1) ;;
    zypper) verb=$1 && shift && output=$(run_manager --xmlout "$verb" --dry-run "$@" 2>&1) ;;
    *) exit 0 ;;
    esac || status=$?
    case $manager:$status:$output in
    "$manager":0:* | zypper:10[236]:* | *"Transaction Summary"*) ;;
    *) printf '%s\n' "$output" >&2 && exit "$status" ;;
    esac
    printf '%s\n' "$output" | case $manager in
    apt-get) awk '/^(Remv|Purg) / { print $2 }' ;;
    apk) sed -n 's/.*) Purging \([^ ]*\).*/\1/p' ;;
    zypper) sed -n '/<to-remove>/,/<\/to-remove>/s/.*<solvable.* name="\([^"]*\)".*/\1/p' ;;
    # A package that is also among the incoming ones only changes its version.
    *) awk '/^[A-Z]/ { removing = /^Removing/ }
        /^ [^ ]/ { if (removing) gone[$1]; else incoming[$1] }
        $1 == "replacing" { sub(/\.(x86_64|aarch64|noarch|i686)$/, "", $2); gone[$2] }
        END { for (name in gone) if (!(name in incoming)) print name }' ;;
    esac
)

# Runs a command that installs or upgrades packages. Exits with 90 if it would remove a package that is not in $removable,
# which holds the names that the plan showed, or * to allow any.
change_packages() (
    if [ "${removable-}" != '*' ]; then
        names=$(list_removals "$@") || exit
        unplanned=
        for name in $names; do
            case " ${removable-} " in *" $name "*) ;; *) unplanned="$unplanned $name" ;; esac
        done
        if [ -n "$unplanned" ]; then
            echo "this would remove or replace installed packages:$unplanned" >&2
            echo "no package was changed; to accept the removal, run on the machine: sudo $manager $*" >&2
            exit 90
        fi
        case $manager:$names in
        apt-get:) set -- --no-remove "$@" ;;
        pacman:) set -- --ask 2 "$@" ;; # declines replacements; it declines conflicts by default
        esac
    fi
    run_manager "$@"
)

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
        change_packages install "$@" || { [ $? != 90 ] && refresh_lists && change_packages install "$@"; }
        ;;
    zypper)
        change_packages install "$@" || {
            status=$?
            # Installed, but a restart is advised or a repository was skipped.
            case $status in 102 | 103 | 106) ;; *) exit "$status" ;; esac
        }
        ;;
    apk) change_packages add "$@" || { [ $? != 90 ] && refresh_lists && change_packages add "$@"; } ;;
    pacman)
        # Refreshing existing lists would cause a partial upgrade, which Arch does not support.
        ls /var/lib/pacman/sync/*.db >/dev/null 2>&1 || refresh_lists || exit
        change_packages -S --needed "$@" || {
            echo "if the mirrors no longer have these versions: pacman -Syu, then restart the machine" >&2
            exit 1
        }
        ;;
    *) change_packages install "$@" ;;
    esac
)
