#!/bin/sh
# Sourced before belt or beltd starts: libfaketime adds the offset in $clock/offset to their time. Durations are not affected.
: "${clock:=/opt/clock}"
[ ! -e "$clock/after-boot" ] || mv "$clock/after-boot" "$clock/offset"
export LD_PRELOAD="$clock/faketime.so" FAKETIME_TIMESTAMP_FILE="$clock/offset" FAKETIME_CACHE_DURATION=1
export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1 FAKETIME_DISABLE_SHM=1
