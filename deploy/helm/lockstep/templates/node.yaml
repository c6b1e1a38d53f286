apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-node
  labels: {{- include "lockstep.labels" (list . "node") | nindent 4 }}
spec:
  replicas: 3
  serviceName: {{ .Release.Name }}-node
  # Start all nodes at once, because each waits for its peers.
  podManagementPolicy: Parallel
  # An upgrade never restarts a node automatically.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {{- include "lockstep.labels" (list . "node") | nindent 6 }}
  template:
    {{- $keys := dict "principals" "principals.properties" }}
    {{- include "lockstep.pod" (dict "root" . "process" "node" "port" 20006 "keys" $keys) | nindent 4 }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {{- include "lockstep.claim" .Values.node | nindent 6 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-node
  labels: {{- include "lockstep.labels" (list . "node") | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "lockstep.labels" (list . "node") | nindent 6 }}
