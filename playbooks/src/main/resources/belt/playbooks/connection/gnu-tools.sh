#!/bin/sh
# Implements the GNU options that the file modules use with Perl, which macOS includes. Other calls reach the system's tools.
# shellcheck disable=SC2016,SC2032,SC2033
belt_stat='
    my $follow = $ARGV[0] eq "-L" && shift;
    my (undef, $format, @paths) = @ARGV;
    my %types = (1, "fifo", 2, "character special file", 4, "directory", 6, "block special file", 8, "regular file",
        10, "symbolic link", 12, "socket");
    my $failed = 0;
    for my $path (@paths) {
        my @status = $follow ? stat $path : lstat $path;
        if (!@status) { warn "stat: $path: $!\n"; $failed = 1; next }
        my %field = (n => $path, a => sprintf("%o", $status[2] & 07777), F => $types{$status[2] >> 12},
            U => getpwuid($status[4]) // "UNKNOWN", G => getgrgid($status[5]) // "UNKNOWN");
        @field{qw(i h u g s X Y Z)} = @status[1, 3, 4, 5, 7 .. 10];
        print $format =~ s{%(.)}{$field{$1} // die "stat: %$1 is not supported\n"}ger, "\n";
    }
    exit $failed'

stat() {
    case "${1:-} ${2:-}" in
    "-c "* | "-L -c") perl -e "$belt_stat" -- "$@" ;;
    *) command stat "$@" ;;
    esac
}

find() (
    case " $* " in *" -exec stat -c "*)
        previous=
        for word; do
            shift
            if [ "$previous $word" = "-exec stat" ]; then set -- "$@" perl -e "$belt_stat" --; else set -- "$@" "$word"; fi
            previous=$word
        done
        ;;
    esac
    command find "$@"
)

mv() {
    case $#:${1:-} in
    3:-T | 3:-fT) perl -e 'rename $ARGV[0], $ARGV[1] or die "mv: $ARGV[1]: $!\n"' -- "$2" "$3" ;;
    *) command mv "$@" ;;
    esac
}

readlink() {
    case $#:${1:-} in
    2:-f | 2:-m) perl -MCwd=abs_path -le 'print abs_path($ARGV[0]) // exit 1' -- "$2" ;;
    *) command readlink "$@" ;;
    esac
}

sha1sum() { shasum -a 1 "$@"; }
sha256sum() { shasum -a 256 "$@"; }
sha512sum() { shasum -a 512 "$@"; }
