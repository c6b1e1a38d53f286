{{- range $process, $port := dict "node" 20006 "gateway" 3001 "bridge" 3011 }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $process }}
  labels: {{- include "lockstep.labels" (list $ $process) | nindent 4 }}
spec:
  {{- if ne $process "gateway" }}
  # Headless: it only provides the pods' DNS names, which must resolve before they are ready. Aeron connects pod to pod.
  clusterIP: None
  publishNotReadyAddresses: true
  {{- end }}
  selector: {{- include "lockstep.labels" (list $ $process) | nindent 4 }}
  ports:
  - {name: http, port: {{ $port }}, targetPort: http}
  {{- if eq $process "gateway" }}
  {{- range $name, $fixPort := include "lockstep.fixPorts" $ | fromYaml }}
  - {name: {{ $name }}, port: {{ $fixPort }}, targetPort: {{ $name }}}
  {{- end }}
  {{- end }}
---
{{- end }}
# Aeron sessions can be spoofed by any host that reaches a node, so only the exchange's own pods may send UDP.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "lockstep.release" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "lockstep.release" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {{- include "lockstep.release" . | nindent 10 }}
  - ports:
    - {protocol: TCP, port: http}
    {{- range $name, $fixPort := include "lockstep.fixPorts" . | fromYaml }}
    - {protocol: TCP, port: {{ $name }}}
    {{- end }}
