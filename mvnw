#!/bin/sh
# Runs Maven 3.10 with JDK 25, or later ones, both found on this machine. Downloads nothing itself.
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

find_maven || { say_no_maven mvnw; exit 1; }
mvn=$maven/bin/mvn

quick= tests= named= whole=1
for word; do
    case $word in
    -Dbelt.quick=tests) quick=tests ;;
    -Dbelt.quick*) quick=program ;;
    -Dtest=* | -Dit.test=*) named=${word#*=} whole= ;;
    -Dbelt.ci | -Dbelt.full | -pl) whole= ;;
    dev/lint | spotless:check) set -- -Dbelt.ci "$@" ;; # a check that is named runs
    test | verify) tests=$word ;;
    esac
done
# The optimising compiler would take nearly half of a build's processor time, and not win it back.
lean='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseParallelGC'
export MAVEN_OPTS="${MAVEN_OPTS:-$lean}"
[ -n "$tests" ] && [ "$quick" != program ] || exec "$mvn" "$@"

# Under sudo, belt acts for the invoking user. Tests must not see that user's files and logins.
unset SUDO_UID SUDO_GID SUDO_USER
mkdir -p "$root/target"
: >"$root/target/tests-began"
code=0 report=0
"$mvn" "$@" || code=$?
echo # Maven ends with a reset of colours and no line break
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$root/dev/TestReport.java" "$root" "$root/target/tests-began" || report=$?
if [ "$report" = 3 ]; then
    echo "to install dev/packages.txt and skip nothing:  sudo .ci/run"
    [ -n "${BELT_SKIP_NOTHING:-}" ] || report=0
fi
if [ "$report" = 4 ]; then
    report=0
    if [ "$code" = 0 ] && [ -n "$named" ]; then
        echo "mvnw: no test is named '$named' in these modules; a class …Test needs test -Dtest=, a class …IT verify -Dit.test="
        echo "try:  git ls-files '*Test.java' '*IT.java'"
        report=2
    fi
fi
if [ "$code" != 0 ]; then
    [ "$report" = 1 ] || echo "the build failed outside the tests: Maven's first [ERROR] says where"
    echo "the modules after the failure have not run, and are not counted here"
fi
[ "$tests$whole" != verify1 ] || echo "to also run the linter and the slow tests:  sudo .ci/run"
[ "$code" != 0 ] || code=$report
exit "$code"
