#!/bin/sh
# Usage: unshare --mount sh busybox-user.sh JAVA_HOME SCRIPT
# Runs a script as an ordinary user in the root directory ./laptop, which has BusyBox, Java and its libraries, and no /proc.
set -eu
java_home=$1 script=$2
libraries=/lib/$(uname -m)-linux-gnu
mkdir -p laptop
cd laptop
if [ ! -d bin ]; then
    mkdir -p bin dev etc tools/java lib64 usr/lib/locale ".$libraries" "home/some one"
    mkdir -m 1777 tmp
    cp /bin/busybox tools/
    for applet in $(tools/busybox --list); do
        [ "$applet" = busybox ] || ln -s /tools/busybox "bin/$applet"
    done
    cp /lib64/ld-linux-* lib64/
    cp -r /usr/lib/locale/C.utf8 usr/lib/locale/
    echo "someone:x:4321:4321::/home/some one:/bin/sh" >etc/passwd
    echo "127.0.0.1 localhost" >etc/hosts
    # like a version manager's script
    printf '#!/bin/sh\nexec /tools/java/bin/java "$@"\n' >bin/java
    chmod 755 bin/java
fi
chown -R 4321:4321 "home/some one"
mount --rbind /dev dev
mount --bind -o ro "$java_home" tools/java
mount --bind -o ro "$libraries" ".$libraries"
# Without /proc, the dynamic linker cannot locate Java's libraries by itself.
exec env -i HOME="/home/some one" PATH="/bin:/home/some one/bin" LD_LIBRARY_PATH=/tools/java/lib \
    "$(command -v chroot)" --userspec=4321:4321 . /bin/sh -ec "cd; $script"
