# "settings" are written to the properties files. docs/reference/configuration.md lists the keys.
# The chart fills in the host names, ports, directories and key files of the exchange's own processes.

# Must be in a registry that the cluster can pull from. During an upgrade, each process can override
# it with their own "image", see README.md.
image: lockstep:0.8.0
# The Secret with the keys, see README.md.
keys: lockstep-keys
# An existing ReadWriteMany claim for the event archive, see docs/operating/archive.md. Empty: no archive.
eventArchive: ""
clusterDomain: cluster.local

node:
  # The maximum, which covers all limits. It is only reserved, so it may exceed memory.
  heap: 4g
  # At least the state, on and off the heap, + sharedMemory + 0.5 GB. See docs/operating/sizing.md.
  memory: 3Gi
  sharedMemory: 1Gi
  cpu: 4
  # Two days of events at 1,000 orders/s. Size it, and set eventArchive and events.keep.days; see README.md.
  disk: 100Gi
  # Empty: the cluster's default. Choose a class with fast fsync.
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  settings:
    profile: durable
    start.requires.peers: 2

gateway:
  # Each runs on another machine, behind one Service.
  replicas: 2
  heap: 1g
  # At least heap + sharedMemory + 0.5 GB. For heap and disk, see docs/operating/sizing.md.
  memory: 2Gi
  sharedMemory: 256Mi
  cpu: 2
  # Half of it keeps the reports for replays. Size it for a day; see docs/operating/gateway.md#reports-for-replays.
  disk: 1Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  # A Secret with passwords and certificates. Its files are in /run/secrets, where settings can name them.
  files: ""
  settings:
    cql.contact: scylla:9042
    http.max.connections: 4096
    websocket.max.connections: 2048

feed:
  # 2 runs the order-by-order feeds A and B, see docs/operating/feed.md. They need feed.key in the Secret.
  replicas: 0
  heap: 512m
  # At least heap + sharedMemory + 0.5 GB.
  memory: 1536Mi
  sharedMemory: 256Mi
  cpu: 2
  disk: 10Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  files: ""
  settings: {}

bridge:
  # A second replica stands by, and takes over if the first fails.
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
    # The bridge omits this option if the store rejects it.
    cql.keyspace.options: "AND tablets={'enabled':false}"
    # The store's commitlog_sync_period, or longer.
    cql.sync.ms: 10000
    # See docs/reference/tables.md#batches.
    cql.batch.partitions: 500
    cql.batch.bytes: 40000
    cql.max.in.flight: 16
    batch.max.events: 3000
