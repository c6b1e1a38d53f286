{{- $ingress := list }}
{{- range $i, $endpoint := splitList "," (include "lockstep.endpoints" (list . "node" 3 20002)) }}
{{- $ingress = append $ingress (printf "%d=%s" $i $endpoint) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "lockstep.release" . | nindent 4 }}
data:
  start.sh: |
    {{- .Files.Get "start.sh" | trim | nindent 4 }}
  # start.sh adds node.id.
  node.properties: |
    http.host=0.0.0.0
    http.port=20006
    cluster.members={{ include "lockstep.endpoints" (list . "node" 3 20000) }}
    principals.file=/dev/shm/principals
    aeron.dir=/dev/shm/lockstep-node
    {{- if .Values.eventArchive }}
    events.archive.dir=/var/lib/lockstep-archive
    {{- end }}
    data.dir=/var/lib/lockstep/node
    {{- include "lockstep.settings" .Values.node.settings | trim | nindent 4 }}
  # start.sh adds cluster.egress.host.
  gateway.properties: |
    http.host=0.0.0.0
    http.port=3001
    cluster.ingress={{ join "," $ingress }}
    cluster.archives={{ include "lockstep.endpoints" (list . "node" 3 20001) }}
    cluster.key.file=/run/secrets/gateway-key
    aeron.dir=/dev/shm/lockstep-gateway
    {{- if .Values.eventArchive }}
    events.archive.dir=/var/lib/lockstep-archive
    {{- end }}
    api.keys.file=/var/lib/lockstep/api-keys.properties
    model.file=/var/lib/lockstep/gateway.model
    operations.processes={{ include "lockstep.endpoints" (list . "node" 3 20006) }},{{ include "lockstep.endpoints" (list . "bridge" .Values.bridge.replicas 3011) }}
    {{- if (.Values.feed).replicas }}
    feed.status={{ include "lockstep.endpoints" (list . "feed" .Values.feed.replicas 20008) }}
    {{- end }}
    {{- if (.Values.feed).replicas }}
    feed.key.file=/run/secrets/feed-key
    {{- end }}
    {{- include "lockstep.settings" .Values.gateway.settings | trim | nindent 4 }}
  {{- if (.Values.feed).replicas }}
  feed.properties: |
    http.host=0.0.0.0
    http.port=20008
    cluster.ingress={{ join "," $ingress }}
    cluster.archives={{ include "lockstep.endpoints" (list . "node" 3 20001) }}
    cluster.key.file=/run/secrets/feed-key
    aeron.dir=/dev/shm/lockstep-feed
    {{- if .Values.eventArchive }}
    events.archive.dir=/var/lib/lockstep-archive
    {{- end }}
    data.dir=/var/lib/lockstep/feed
    feed.host=0.0.0.0
    feed.port=20007
    {{- include "lockstep.settings" .Values.feed.settings | trim | nindent 4 }}
  {{- end }}
  bridge.properties: |
    http.host=0.0.0.0
    http.port=3011
    cluster.ingress={{ join "," $ingress }}
    cluster.archives={{ include "lockstep.endpoints" (list . "node" 3 20001) }}
    cluster.key.file=/run/secrets/bridge-key
    aeron.dir=/dev/shm/lockstep-bridge
    {{- if .Values.eventArchive }}
    events.archive.dir=/var/lib/lockstep-archive
    {{- end }}
    journal.dir=/var/lib/lockstep/journal
    operations.key.file=/run/secrets/cashier-key
    {{- include "lockstep.settings" .Values.bridge.settings | trim | nindent 4 }}
