# Starts the process of a pod: start.sh node|gateway|feed|bridge [added]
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
  # The gateway edits its own copy. Remounting the volume may have made that group-readable.
  keys=/var/lib/lockstep/api-keys.properties
  [[ -e "$keys" ]] || cp /run/secrets/api-keys "$keys"
  chmod 600 "$keys"
fi
if [[ "${2:-}" == added ]]; then
  # The first gateway imports the keys. The Secret may still have keys that were revoked there.
  own="api.keys.import=false"$'\n'"$own"
fi
{ cat "/etc/lockstep/$1.properties"; echo "$own"; } > "$settings"
if [[ "$1" == bridge && ! -e /run/secrets/cashier-key && -e /run/secrets/admin-key ]]; then
  # The Secret of an earlier release has no cashier.
  sed -i '/^operations\.key\.file=/s/cashier-key$/admin-key/' "$settings"
fi
exec /opt/lockstep/bin/run "$1" "$settings"
