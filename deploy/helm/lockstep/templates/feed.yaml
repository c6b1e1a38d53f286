{{- if (.Values.feed).replicas }}
{{- $labels := include "lockstep.labels" (list . "feed") -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-feed
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: {{ .Values.feed.replicas }}
  serviceName: {{ .Release.Name }}-feed
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  template:
    {{- include "lockstep.pod" (dict "root" . "process" "feed" "port" 20008 "keys" (dict "feed-key" "feed.key")) | nindent 4 }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {{- include "lockstep.claim" .Values.feed | nindent 6 }}
---
# Headless: a reader names each pod, because it follows both.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-feed
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- $labels | nindent 4 }}
  ports:
  - {name: http, port: 20008, targetPort: http}
  - {name: websocket, port: 20007}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-feed
  labels: {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- $labels | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
  - ports:
    - {protocol: TCP, port: 20007}
  # Readers over Aeron UDP do not log on, so only pods with this label may ask.
  - from:
    - namespaceSelector: {}
      podSelector:
        matchLabels: {lockstep.io/feed-reader: "true"}
    ports:
    - {protocol: UDP, port: 20007}
    - {protocol: UDP, port: 20008}
{{- end }}
