apiVersion: v2
name: lockstep
description: Three nodes, a gateway and a settlement bridge. Kafka and ScyllaDB are not included
type: application
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.25.0-0"
