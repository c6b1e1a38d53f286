# "settings" are lines of the properties files, with the names of docs/reference/configuration.md.
# Names and ports of the exchange's own processes, their folders and keys are filled in by the chart.

# From where the cluster's machines can pull it. For an upgrade node, bridge and gateway can each have an "image" of
# their own, see README.md.
image: lockstep:0.1.0
# The Secret with the keys, see README.md.
keys: lockstep-keys
clusterDomain: cluster.local

node:
  heap: 1g
  # At least heap, sharedMemory, 0.5 GB and what lies beside the heap: docs/operating/sizing.md, "Memory of the nodes".
  memory: 3Gi
  sharedMemory: 1Gi
  cpu: 4
  disk: 100Gi
  # Empty: the cluster's default. Take one whose disks force writes fast.
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  settings:
    profile: durable
    idle: backoff
    start.requires.peers: 2

gateway:
  heap: 1g
  # At least heap, sharedMemory and 0.5 GB. Heap and disk: docs/operating/sizing.md, "Memory of the gateway".
  memory: 2Gi
  sharedMemory: 256Mi
  cpu: 2
  disk: 1Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  # A Secret with passwords and certificates. Its files are in /run/secrets, where settings can name them.
  files: ""
  settings:
    http.max.connections: 4096
    websocket.max.connections: 2048
    cql.contact: scylla:9042

bridge:
  # A second one waits, and takes over when the first one dies.
  replicas: 1
  memory: 1536Mi
  sharedMemory: 256Mi
  cpu: 2
  disk: 10Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  files: ""
  settings:
    kafka.bootstrap: kafka:9092
    kafka.replication: 3
    cql.contact: scylla:9042
    cql.datacenter: datacenter1
    cql.keyspace.replication: "{'class':'NetworkTopologyStrategy','datacenter1':3}"
    # Before ScyllaDB 2025.4 tablets have no lightweight transactions. The bridge leaves this out where a store rejects it.
    cql.keyspace.options: "AND tablets={'enabled':false}"
    cql.batch.partitions: 1
    # The store's commitlog_sync_period, or longer.
    cql.sync.ms: 10000
