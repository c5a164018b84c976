#!/bin/sh
# restic ignores libfaketime, so this wrapper dates its snapshots.
case " $* " in
*' --time '*) ;;
*' backup '*) set -- "$@" --time "$(date -d "$(tr -d d </opt/clock/offset) days" '+%F %T')" ;;
esac
exec /opt/restic "$@"
