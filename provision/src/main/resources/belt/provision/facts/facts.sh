#!/bin/sh
# Prints "key TAB value" lines. PATH, LOGIN, FILES, CONTENTS, SYSCTLS and IMAGES are set before it.
LC_ALL=C
export LC_ALL PATH
say() { printf '%s\t%s\n' "$1" "$2"; }
yes() { "$@" >/dev/null 2>&1 && echo yes || echo no; }
for f in /etc/os-release /usr/lib/os-release; do
    [ -r $f ] && { sed -n 's/^\([A-Z_]*=\)/os	\1/p' $f; break; }
done
say arch "$(uname -m)"
say kernel "$(uname -r)"
say glibc "$(getconf GNU_LIBC_VERSION 2>/dev/null | cut -d' ' -f2)"
for m in nf_conntrack br_netfilter xt_addrtype; do
    modprobe -n $m >/dev/null 2>&1 && say module $m
done
say systemd "$(yes test -d /run/systemd/system)"
say openrc "$(yes test -e /run/openrc/softlevel)"
cg=
grep -q ' cgroup ' /proc/mounts && cg=1
[ -e /sys/fs/cgroup/cgroup.controllers ] && cg=2
say cgroups "$cg"
name=$(cat /proc/sys/kernel/hostname)
say hostname "$name"
say hosts-know-name "$(yes grep -qE "^[^#]*[[:space:]]$name([[:space:]]|\$)" /etc/hosts)"
say package-manager "${manager?}"
say memory-kb "$(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo)"
say cpus "$(nproc 2>/dev/null || grep -c ^processor /proc/cpuinfo)"
d=/opt; [ -d $d ] || d=/
say disk-kb "$(df -Pk $d | awk 'NR==2 {print $4}')"
e=$(command -v dockerd)
say engine-path "$e"
[ -n "$e" ] && say engine-version "$($e --version 2>/dev/null | sed -n 's/.*version \([^,]*\),.*/\1/p')"
run=no
for p in $(cat /run/docker.pid 2>/dev/null); do
    [ "$(cat /proc/"$p"/comm 2>/dev/null)" = dockerd ] && [ -S /run/docker.sock ] && run=yes
done
say engine-running $run
# the arguments of the engine that runs, and those of its next start
args=$(
    [ $run = no ] || tr '\0' ' ' </proc/"$p"/cmdline
    unit=$([ -n "$e" ] && systemctl show -p ExecStart -p Environment -p EnvironmentFiles docker 2>/dev/null)
    echo "$unit"
    for f in $(echo "$unit" | sed -n 's/^EnvironmentFiles*=\([^ ]*\).*/\1/p'); do sed 's/#.*//' "$f" 2>/dev/null; done
)
args=$(echo "$args" | tr -s " \t=\"'" '\n')
echo "$args" | sed -n 's/^--\([a-z][a-z0-9-]*\)$/engine-flag	\1/p'
value() { echo "$args" | grep -A 1 -xE -e "$1" | sed -n 2p; }
config=$(value --config-file)
[ "${config:=/etc/docker/daemon.json}" = /etc/docker/daemon.json ] || say engine-trait OTHER_CONFIG
data=$(value '--data-root|--graph|-g')
[ -n "$data" ] || data=$(cat "$config" 2>/dev/null | tr -d '\n' | sed -nE 's/.*"(data-root|graph)"[^"]*"([^"]*)".*/\2/p')
[ -e "${data:-/var/lib/docker}/swarm/docker-state.json" ] && say engine-trait IN_SWARM
[ -e /snap/docker/current ] && say engine-trait SNAP
command -v docker >/dev/null || say engine-trait NO_CLIENT
buildx=no
for f in /usr/lib*/docker/cli-plugins/docker-buildx /usr/local/lib*/docker/cli-plugins/docker-buildx; do
    [ -x "$f" ] && buildx=yes
done
if [ -n "$e" ] && [ $buildx = no ]; then
    package=$({ grep -l 'bin/dockerd$' /var/lib/dpkg/info/docker*.list || { rpm -qf "$e" >&2 && rpm -qf "$e"; } || pacman -Qqo "$e"; } 2>/dev/null)
    [ -z "$package" ] || say engine-trait NO_BUILDX
    case $package in *docker-ce*) say engine-trait DOCKER_CE ;; esac
fi
s=/etc/belt/supervise
if [ "$run" = yes ]; then
    engine=/run/belt/engine.sock # while beltd answers at the other path
    [ -z "$IMAGES" ] || docker -H unix://$engine version >/dev/null 2>&1 || engine=/run/docker.sock
    for i in $IMAGES; do
        f='{{.Id}} {{index .Config.Labels "belt.content"}}'
        x=$(docker -H unix://$engine image inspect -f "$f" "$i" 2>/dev/null) && say image "$i $x"
    done
    [ -S $engine ] || engine=/run/docker.sock
    ids() { timeout 10 docker -H unix://$engine "$@" -q 2>/dev/null; }
    # The beltd of a former member still uses the data directory, where it has left a file.
    [ ! -e /var/lib/belt/certificates/swarm-node.pem ] && [ ! -e "${data:-/var/lib/docker}/belt-shared-volumes" ] &&
        x=$(ids ps -a && ids volume ls && ids images) &&
        [ "$x" = "$(ids images -f label=belt.content)" ] && say engine-trait UNUSED
fi
say engine-supervised "$([ -x $s ] && [ "$run" = yes ] && yes $s status dockerd || echo no)"
beltd=no
if [ -d /run/systemd/system ]; then
    say engine-enabled "$(yes systemctl is-enabled docker)"
    say beltd-enabled "$(yes systemctl is-enabled beltd)"
    [ "$(systemctl is-active beltd 2>/dev/null)" = active ] && beltd=yes
elif [ -x $s ]; then
    beltd=$(yes $s status beltd)
fi
say beltd-running "$beltd"
for m in /opt/belt/*/.sha256; do
    [ -f "$m" ] && [ ! -L "${m%/.sha256}" ] && v=${m%/.sha256} && say bundle "${v##*/} $(cat "$m")"
done
current=$(readlink /opt/belt/current 2>/dev/null)
# A build on trial does not count yet.
[ "$current" != .trial ] || current=$(readlink /opt/belt/.trial/back 2>/dev/null)
say current "$(basename "$current" 2>/dev/null)"
say applied "$(cat /etc/belt/.applied 2>/dev/null)"
say login-in-group "$(id -nG "$LOGIN" 2>/dev/null | tr ' ' '\n' | grep -qx belt && echo yes || echo no)"
for f in $FILES $CONTENTS; do
    [ -e "$f" ] || continue
    sum=
    [ -f "$f" ] && sum=$(sha256sum <"$f" | cut -d' ' -f1)
    say file "$f $(stat -L -c %a "$f") $sum"
done
for f in $CONTENTS; do
    [ -f "$f" ] && say content "$f $(base64 <"$f" | tr -d '\n')"
done
for k in $SYSCTLS; do
    p=/proc/sys/$(echo "$k" | tr . /)
    [ -r "$p" ] && say sysctl "$k $(tr '\t' ' ' <"$p" 2>/dev/null)"
done
ip -o addr show 2>/dev/null | awk '/ scope global/ {sub("/.*", "", $4); print "address\t" $2 " " $4}'
say default-route "$({ ip -4 route show; ip -6 route show; } 2>/dev/null | sed -n 's/^default.* dev \([^ ]*\).*/\1/p' | head -n 1)"
if [ -d /etc/ufw ] && rules=$(iptables -w -S ufw-user-input 2>/dev/null) && iptables -w -S INPUT | grep -qx -e '-P INPUT DROP'; then
    say firewall ufw
    echo "$rules" | sed -n '/ACCEPT$/s/^/firewall-rule	/p'
elif command -v firewall-cmd >/dev/null && systemctl is-active -q firewalld 2>/dev/null; then
    say firewall firewalld
    firewall-cmd --list-all-zones 2>/dev/null | sed 's/^/firewall-rule	/'
fi
say wg "$(yes command -v wg)"
say wg-link "$({ test -d /sys/module/wireguard || command -v wireguard-go || modprobe -n wireguard; } >/dev/null 2>&1 && echo yes)"
say time "$(date +%s)"
