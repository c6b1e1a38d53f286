apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{- include "lockstep.labels" (list . "gateway") | nindent 4 }}
spec:
  # Each gateway has its own file of API keys, so two behind one Service would accept different keys.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "lockstep.labels" (list . "gateway") | nindent 6 }}
  template:
    {{- $keys := dict "gateway-key" "gateway.key" "api-keys" "api-keys.properties" }}
    {{- include "lockstep.pod" (dict "root" . "process" "gateway" "port" 3001 "keys" $keys) | nindent 4 }}
      - name: data
        persistentVolumeClaim: {claimName: {{ .Release.Name }}-gateway}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{- include "lockstep.labels" (list . "gateway") | nindent 4 }}
  annotations:
    # API keys created over HTTP are stored only on this volume.
    helm.sh/resource-policy: keep
spec: {{- include "lockstep.claim" .Values.gateway | nindent 2 }}
