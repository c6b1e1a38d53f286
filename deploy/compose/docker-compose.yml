# The whole exchange in containers, with ScyllaDB as the CQL store. See README.md beside this file.
name: lockstep

x-process: &process
  image: lockstep:0.8.0
  user: "${LOCKSTEP_UID:-1000}:${LOCKSTEP_GID:-1000}"
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node: &node
  <<: *process
  # The state plus 1 GB, see docs/operating/sizing.md. The maximum heap may be larger, because it is only reserved.
  mem_limit: ${LOCKSTEP_NODE_MEMORY:-2g}
  environment:
    LOCKSTEP_NODE_HEAP: ${LOCKSTEP_NODE_HEAP:-4g}
  shm_size: 1g
  networks: [cluster]
  healthcheck:
    test: ["CMD", "/opt/lockstep/bin/ready", "20006"]
    interval: 5s
    timeout: 3s
    retries: 12
    start_period: 60s

services:
  node0:
    <<: *node
    # Only one service builds the shared image, because concurrent builds conflict.
    build:
      context: ../..
      dockerfile: deploy/compose/Dockerfile
    command: [node, /etc/lockstep/node.properties]
    secrets: [principals]
    volumes:
      - ./config/node0.properties:/etc/lockstep/node.properties:ro
      - node0:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive

  node1:
    <<: *node
    command: [node, /etc/lockstep/node.properties]
    secrets: [principals]
    volumes:
      - ./config/node1.properties:/etc/lockstep/node.properties:ro
      - node1:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive

  node2:
    <<: *node
    command: [node, /etc/lockstep/node.properties]
    secrets: [principals]
    volumes:
      - ./config/node2.properties:/etc/lockstep/node.properties:ro
      - node2:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive

  gateway: &gateway
    <<: *process
    command: [gateway, /etc/lockstep/gateway.properties]
    # The heap plus 1 GB.
    mem_limit: ${LOCKSTEP_GATEWAY_MEMORY:-2g}
    environment:
      LOCKSTEP_GATEWAY_HEAP: ${LOCKSTEP_GATEWAY_HEAP:-1g}
    shm_size: 256m
    networks:
      cluster: {aliases: [gateway-of-cluster]}
      stores: {}
      edge: {}
    ports: ["127.0.0.1:3001:3001"]
    secrets: [gateway-key, api-keys]
    volumes:
      - ./config/gateway.properties:/etc/lockstep/gateway.properties:ro
      - gateway:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive:ro
    healthcheck:
      test: ["CMD", "/opt/lockstep/bin/ready", "3001"]
      interval: 5s
      timeout: 3s
      retries: 12
      start_period: 60s

  # It takes all API keys from the cluster, so it is ready only after genesis.
  gateway2:
    <<: *gateway
    networks:
      cluster: {aliases: [gateway2-of-cluster]}
      stores: {}
      edge: {}
    ports: ["127.0.0.1:3008:3001"]
    volumes:
      - ./config/gateway2.properties:/etc/lockstep/gateway.properties:ro
      - gateway2:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive:ro
    healthcheck:
      # Alive is enough, or "up --wait" would wait for genesis.
      test: ["CMD", "/opt/lockstep/bin/ready", "3001", "/livez"]
      interval: 5s
      timeout: 3s
      retries: 12
      start_period: 60s

  bridge:
    <<: *process
    command: [bridge, /etc/lockstep/bridge.properties]
    mem_limit: 1g
    shm_size: 256m
    networks:
      cluster: {aliases: [bridge-of-cluster]}
      stores: {}
    secrets: [bridge-key, admin-key]
    volumes:
      - ./config/bridge.properties:/etc/lockstep/bridge.properties:ro
      - bridge:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive:ro
    healthcheck:
      test: ["CMD", "/opt/lockstep/bin/ready", "3011"]
      interval: 5s
      timeout: 3s
      retries: 12
      start_period: 120s

  kafka:
    image: apache/kafka:4.4.0
    restart: unless-stopped
    stop_grace_period: 30s
    mem_limit: 1g
    networks: [stores]
    environment:
      CLUSTER_ID: "${LOCKSTEP_KAFKA_CLUSTER_ID:?see README.md beside this file}"
      KAFKA_HEAP_OPTS: "-Xms128m -Xmx512m"
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_LOG_RETENTION_HOURS: "-1"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"
    volumes:
      - kafka:/var/lib/kafka/data
    healthcheck:
      test: ["CMD", "/opt/kafka/bin/kafka-broker-api-versions.sh", "--bootstrap-server", "kafka:9092"]
      interval: 15s
      timeout: 10s
      retries: 8
      start_period: 30s

  scylla:
    image: scylladb/scylla:2025.4.10
    restart: unless-stopped
    stop_grace_period: 60s
    command: [--smp, "1", --memory, 1G, --overprovisioned, "1", --developer-mode, "1"]
    # ScyllaDB reserves 1.5 GiB of this limit for the system, and does not start if less than --memory remains.
    mem_limit: 3g
    networks: [stores]
    volumes:
      - scylla:/var/lib/scylla
    healthcheck:
      test: ["CMD-SHELL", "cqlsh $$(hostname -i | cut -d' ' -f1) -e 'SELECT now() FROM system.local'"]
      interval: 15s
      timeout: 10s
      retries: 12
      start_period: 60s

# The nodes can reach neither the stores nor the internet. Only the gateways' ports are published, on loopback.
networks:
  cluster:
    internal: true
  stores:
    internal: true
  edge: {}

volumes:
  node0: {}
  node1: {}
  node2: {}
  gateway: {}
  gateway2: {}
  bridge: {}
  event-archive: {}
  kafka: {}
  scylla: {}

secrets:
  principals:
    file: ./keys/principals.properties
  gateway-key:
    file: ./keys/gateway.key
  bridge-key:
    file: ./keys/bridge.key
  # The bridge's key for balance.operations. Its name and its default serve the set-ups of earlier releases.
  admin-key:
    file: ./keys/${LOCKSTEP_OPERATIONS_KEY:-admin.key}
  api-keys:
    file: ./keys/api-keys.properties
