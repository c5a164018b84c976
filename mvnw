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

# What a quick build compiled was not checked by the compiler's plugins, and Maven would take it for up to date.
compiles= quick= tests= whole=1
for word; do
    case $word in
    -Dbelt.quick=tests) quick=tests ;;
    -Dbelt.quick*) quick=program ;;
    -Dtest=* | -Dit.test=* | -Dbelt.full) whole= ;;
    -*) ;;
    test | verify) compiles=1 tests=$word ;;
    *compile | *test | *package | install | deploy) compiles=1 ;;
    esac
done
if [ -n "$compiles" ] && [ -n "$quick" ]; then
    mkdir -p "$root/cli/target"
    : >"$root/cli/target/quick"
elif [ -n "$compiles" ] && [ -f "$root/cli/target/quick" ]; then
    find "$root" \( -path '*/target/classes' -o -path '*/target/test-classes' \) -prune -exec rm -rf {} +
    rm -f "$root/cli/target/quick"
fi
# The optimising compiler would take nearly half of a build's processor time, and not win it back. Error Prone's classes
# are loaded anew for each of sixty compilations, and would be verified each time.
lean='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseParallelGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'
export MAVEN_OPTS="${MAVEN_OPTS:-$lean}"
[ -n "$tests" ] && [ "$quick" != program ] || exec "$mvn" "$@"

mkdir -p "$root/target"
: >"$root/target/tests-began"
code=0 report=0
"$mvn" "$@" || code=$?
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$root/dev/TestReport.java" "$root" "$root/target/tests-began" || report=$?
if [ "$report" = 3 ]; then
    echo "to install dev/packages.txt and skip nothing:  sudo .ci/run"
    [ -n "${BELT_SKIP_NOTHING:-}" ] || report=0
fi
[ "$tests$whole" != verify1 ] || echo "left out for their time: more clusters, fault schedules, outside clients, benches:  sudo dev/check --full"
[ "$code" != 0 ] || code=$report
exit "$code"
