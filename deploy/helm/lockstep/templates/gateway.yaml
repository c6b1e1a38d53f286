{{- $keys := dict "gateway-key" "gateway.key" "api-keys" "api-keys.properties" -}}
{{- if (.Values.feed).replicas }}
{{- $_ := set $keys "feed-key" "feed.key" }}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{- include "lockstep.labels" (list . "gateway") | nindent 4 }}
spec:
  # The first gateway, which imports the key file. The others are in the StatefulSet below.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "lockstep.labels" (list . "gateway") | nindent 6 }}
  template:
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
    # Below feature level 7, API keys created over HTTP are stored only on this volume.
    helm.sh/resource-policy: keep
spec: {{- include "lockstep.claim" .Values.gateway | nindent 2 }}
---
# These take all API keys from the cluster, and are not ready until it has some. They are a workload of their own, so
# that they never hold up the upgrade of the first gateway, which must come before feature level 7.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-gateway-added
  labels: {{- include "lockstep.labels" (list . "gateway") | nindent 4 }}
spec:
  replicas: {{ sub (int .Values.gateway.replicas) 1 }}
  serviceName: {{ .Release.Name }}-gateway-pods
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "lockstep.labels" (list . "gateway") | nindent 6 }}
      lockstep.io/added: "true"
  template:
    {{- include "lockstep.pod" (dict "root" . "process" "gateway" "port" 3001 "keys" $keys "isAdded" true) | nindent 4 }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {{- include "lockstep.claim" .Values.gateway | nindent 6 }}
---
# Resolves to every gateway, ready or not, so that Prometheus scrapes each.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-gateway-pods
  labels: {{- include "lockstep.labels" (list . "gateway") | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "lockstep.labels" (list . "gateway") | nindent 4 }}
  ports:
  - {name: http, port: 3001, targetPort: http}
