# belt adds this file to either monitor stack once its passwords have been rotated. Grafana reads the configured password only when it
# creates its database, so an existing database is updated, once for each rotation.
services:
  grafana:
    entrypoint: [/bin/sh, /reset-password.sh]
    configs:
      - {source: reset, target: /reset-password.sh}

configs:
  reset:
    name: monitor_reset_${BELT_MONITOR_DIGEST}
    content: |
      set -eu
      applied=$$GF_PATHS_DATA/belt-rotation
      if [ "$$(cat "$$applied" 2>/dev/null)" != "${BELT_MONITOR_ROTATION}" ]; then
          if [ -e "$$GF_PATHS_DATA/grafana.db" ]; then
              grafana cli --homepath "$$GF_PATHS_HOME" admin reset-admin-password --password-from-stdin </run/secrets/password
          fi
          echo "${BELT_MONITOR_ROTATION}" >"$$applied"
      fi
      exec /run.sh
