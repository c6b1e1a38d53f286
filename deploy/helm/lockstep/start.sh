# Starts the process of a pod: start.sh node|gateway|bridge
set -euo pipefail
umask 077
settings="/tmp/$1.properties"

if [[ "$1" == node ]]; then
  # Kubernetes makes a Secret's files group-readable, which the node rejects.
  install -m 600 /run/secrets/principals /dev/shm/principals
  own="node.id=${HOSTNAME##*-}"
else
  own="cluster.egress.host=$POD_IP"
fi
if [[ "$1" == gateway ]]; then
  # The gateway appends keys to its own copy. Remounting the volume may have made that group-readable.
  keys=/var/lib/lockstep/api-keys.properties
  [[ -e "$keys" ]] || cp /run/secrets/api-keys "$keys"
  chmod 600 "$keys"
fi
{ cat "/etc/lockstep/$1.properties"; echo "$own"; } > "$settings"
exec /opt/lockstep/bin/run "$1" "$settings"
