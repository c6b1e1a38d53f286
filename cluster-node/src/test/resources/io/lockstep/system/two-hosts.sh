#!/bin/bash
# For PreflightTest, in namespaces of its own. This host runs a cluster of one node. The host "site" has a firewall.
# Each step writes its output and its exit code to a file of the working directory.
set -euo pipefail
jvm=("$@" -Djdk.net.hosts.file=hosts)
mount -t tmpfs tmpfs /run
mount -t tmpfs -o size=1g tmpfs /dev/shm
ip netns add site
ip link add near type veth peer name far netns site
ip address add 10.9.0.1/24 dev near
ip -n site address add 10.9.0.2/24 dev far
ip link set lo up
ip link set near up
ip -n site link set lo up
ip -n site link set far up
printf '%s\n' '10.9.0.1 node0' '10.9.0.2 site' '10.9.0.3 down' '127.0.1.1 node2' > hosts

firewall()
{
  ip netns exec site nft -f - <<< "flush ruleset
    table inet f {
      chain in { type filter hook input priority 0; policy drop; iif lo accept; ct state established accept; $1; }
      chain out { type filter hook output priority 0; ${2:-accept}; }
    }"
}

on_site()
{
  local code=0
  ip netns exec site "${jvm[@]}" "${@:2}" > "$1" 2>&1 || code=$?
  echo "exit $code" >> "$1"
}

write()
{
  printf '%s\n' "data.dir=$1.data" "aeron.dir=/dev/shm/$1" principals.file=principals reply.ports=20400-20463 "${@:2}" > "$1.properties"
}

node=io.lockstep.node.ExchangeNode standby=io.lockstep.node.standby.StandbyProcess
write node node.id=0 cluster.members=node0:20000 http.host=0.0.0.0 warm.up.ms=0 datagram.bytes=1376
write standby standby.host=site cluster.members=node0:20000,down:20000,unknown:20000
write backup node.id=1 cluster.members=node0:20000,site:20000 datagram.bytes=1376
write debian node.id=1 cluster.members=node0:20000,node2:20000
write stranger node.id=1 cluster.members=node0:20000,down:20000
"${jvm[@]}" $node node.properties > node.log 2>&1 &
pid=$!

on_site debian $node debian.properties
until (exec 3<> /dev/tcp/10.9.0.1/20006 && printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3 && grep -q ' 200 ' <&3) 2> /dev/null; do
  kill -0 $pid
  sleep 0.1
done
on_site stranger $node --preflight=stranger.properties &
stranger=$!

firewall 'udp dport 20400-20463 accept'
on_site open $standby --preflight=standby.properties
wait $stranger
on_site backup io.lockstep.node.NodeBackup backup.properties copy

# As for 0.6.0: no reply.ports, and a firewall that opens the ephemeral ports.
grep -v '^reply.ports=' standby.properties > released.properties
firewall 'udp dport 32768-60999 accept'
on_site released $standby --preflight=released.properties

firewall 'udp dport 20400-20431 accept' 'udp dport 20003 drop; meta length > 1420 drop'
on_site closed $standby --preflight=standby.properties

firewall 'udp dport 20400-20463 accept'
ip -n site route add 10.9.0.1 dev far mtu 1420
cp wrong-principals principals
on_site wrong $standby --preflight=standby.properties

kill $pid
wait $pid
