apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-bridge
  labels: {{- include "lockstep.labels" (list . "bridge") | nindent 4 }}
spec:
  replicas: {{ .Values.bridge.replicas }}
  serviceName: {{ .Release.Name }}-bridge
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "lockstep.labels" (list . "bridge") | nindent 6 }}
  template:
    {{- $keys := dict "bridge-key" "bridge.key" "cashier-key" "cashier.key" "admin-key" "admin.key" }}
    {{- include "lockstep.pod" (dict "root" . "process" "bridge" "port" 3011 "keys" $keys) | nindent 4 }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {{- include "lockstep.claim" .Values.bridge | nindent 6 }}
