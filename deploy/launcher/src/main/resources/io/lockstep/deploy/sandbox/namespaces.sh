# Sets up new network and mount namespaces, and becomes the inner relay.
# Arguments: the sandbox's directory, the bot's executable, the relay's command line.
set -eu
dir="$1"
program="$(command -v -- "$2" || true)"
shift 2

PATH="$PATH:/usr/sbin:/sbin"
command -v ip > /dev/null || { echo "lockstep: run needs the program ip; install iproute2" >&2; exit 1; }
ip link set lo up
# With AI_ADDRCONFIG, glibc resolves no IPv4 name while 127.0.0.1 is the only address.
ip address add 127.0.0.2/8 dev lo

cover()
{
  [[ ! -e "$2" ]] || mount --no-mtab --bind "$dir/$1" "$2"
}

mount --no-mtab --bind "$dir/hosts" /etc/hosts
cover nsswitch.conf /etc/nsswitch.conf
# The name service cache runs outside, and would answer with Binance's real addresses.
[[ ! -d /var/run/nscd ]] || mount --no-mtab -t tmpfs none /var/run/nscd

# For programs that ignore or reset the environment: the system's CAs, and those of the nearest Python installations.
for bundle in /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem; do
  cover ca.pem "$bundle"
done
for executable in "$program" "$(readlink -f -- "$program" || true)" "$(command -v python3 || true)" {.,}venv/bin/python; do
  for bundle in "${executable%/*}"/../lib/python3*/site-packages/certifi/cacert.pem; do
    cover ca.pem "$bundle"
  done
done

exec "$@" 9< "$dir"
