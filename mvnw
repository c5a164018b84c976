#!/bin/sh
# Runs Maven with a JDK 25 or later, both found on this machine. Downloads nothing itself.
set -eu

root=${0%/*}
[ "$root" = "$0" ] && root=.
root=$(cd "$root" && pwd -P)
. "$root/dev/find-jdk"

find_jdk || { say_no_jdk mvnw; exit 1; }
JAVA_HOME=$jdk
export JAVA_HOME
# In the POSIX locale, a bare Debian's, Java cannot name a file whose path is not ASCII.
LC_ALL=C.UTF-8
export LC_ALL

mvn=$(command -v mvn || true)
[ -n "$mvn" ] || { [ -x /usr/share/maven/bin/mvn ] && mvn=/usr/share/maven/bin/mvn; } || true
if [ -z "$mvn" ]; then
    echo "mvnw: Maven is missing" >&2
    echo "try:  sudo apt-get install maven" >&2
    exit 1
fi

# What ./belt built was not checked by the compiler's plugins, and Maven would take it for up to date.
checked=
for word; do
    case $word in
    -Dbelt.quick*) checked= && break ;;
    *compile | *test | *package | verify | install | deploy) checked=1 ;;
    esac
done
if [ -n "$checked" ] && [ -f "$root/cli/target/quick" ]; then
    find "$root" -path '*/target/classes' -prune -exec rm -rf {} +
    rm -f "$root/cli/target/quick"
fi
# The optimising compiler would take nearly half of a build's processor time, and not win it back.
export MAVEN_OPTS="${MAVEN_OPTS:--XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseParallelGC}"
exec "$mvn" "$@"
