"""Tunes, upgrades and rotates the keys of a cluster of version 0.4.0, with that version's own test bed.
Runs inside its dev/clouds --simulate: released.py CHECKOUT WORKERS"""
import pathlib
import sys

sys.path[0] = str(pathlib.Path(sys.argv[1], "dev/bench/fleet.d"))
import bed
import catalog
import life

cluster = life.Life(3, int(sys.argv[2]))
bed.run("sh", str(catalog.HERE / "slow-link.sh"))
cluster.create()
cluster.deploy("first deployment")
cluster.break_workers()
cluster.await_detection()
cluster.tune()
cluster.upgrade()
cluster.rotate_keys()
cluster.save()
