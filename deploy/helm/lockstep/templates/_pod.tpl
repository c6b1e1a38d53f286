{{- /* The pod of a process: dict root, process, port, keys (files of the Secret by the names they get), and
isAdded for a gateway other than the first.
A node has no livenessProbe: it stops only if it exits or an operator stops it. */}}
{{- define "lockstep.pod" -}}
{{- $values := index .root.Values .process }}
{{- $labels := include "lockstep.labels" (list .root .process) }}
{{- $probe := dict "port" "http" "scheme" (hasKey $values.settings "http.tls.certificate.file" | ternary "HTTPS" "HTTP") -}}
metadata:
  labels: {{- $labels | nindent 4 }}
    {{- if .isAdded }}
    lockstep.io/added: "true"
    {{- end }}
  {{- if ne .process "node" }}
  annotations:
    # Changed settings restart the pod. A node picks them up only when an operator restarts it.
    checksum/settings: {{ toJson $values.settings | sha256sum }}
    {{- if and (eq .process "gateway") (.root.Values.feed).replicas }}
    lockstep.io/feeds: {{ .root.Values.feed.replicas | quote }}
    {{- end }}
  {{- end }}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 60
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{- $labels | nindent 12 }}
  nodeSelector: {{- toYaml $values.nodeSelector | nindent 4 }}
  tolerations: {{- toYaml $values.tolerations | nindent 4 }}
  containers:
  - name: {{ .process }}
    image: {{ $values.image | default .root.Values.image }}
    command: [bash, /etc/lockstep/start.sh, {{ .process }}{{ if .isAdded }}, added{{ end }}]
    env:
    - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
    {{- if eq .process "node" }}
    - {name: LOCKSTEP_NODE_HEAP, value: {{ $values.heap | quote }}}
    {{- else if eq .process "gateway" }}
    - {name: LOCKSTEP_GATEWAY_HEAP, value: {{ $values.heap | default "1g" | quote }}}
    {{- else if eq .process "feed" }}
    - {name: LOCKSTEP_FEED_HEAP, value: {{ $values.heap | quote }}}
    {{- end }}
    ports:
    - {name: http, containerPort: {{ .port }}}
    {{- if eq .process "gateway" }}
    {{- range $name, $fixPort := include "lockstep.fixPorts" .root | fromYaml }}
    - {name: {{ $name }}, containerPort: {{ $fixPort }}}
    {{- end }}
    {{- end }}
    resources:
      requests: {cpu: {{ $values.cpu }}, memory: {{ $values.memory }}}
      limits: {memory: {{ $values.memory }}}
    readinessProbe:
      httpGet: {{- merge (dict "path" "/readyz") $probe | toYaml | nindent 8 }}
      periodSeconds: 5
      timeoutSeconds: 3
    {{- if ne .process "node" }}
    startupProbe:
      httpGet: {{- merge (dict "path" "/livez") $probe | toYaml | nindent 8 }}
      periodSeconds: 5
      failureThreshold: 60
    livenessProbe:
      httpGet: {{- merge (dict "path" "/livez") $probe | toYaml | nindent 8 }}
      periodSeconds: 10
      timeoutSeconds: 5
      failureThreshold: 6
    {{- end }}
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    volumeMounts:
    - {name: settings, mountPath: /etc/lockstep}
    - {name: keys, mountPath: /run/secrets}
    - {name: data, mountPath: /var/lib/lockstep}
    - {name: shm, mountPath: /dev/shm}
    - {name: tmp, mountPath: /tmp}
    {{- if .root.Values.eventArchive }}
    - {name: event-archive, mountPath: /var/lib/lockstep-archive, readOnly: {{ ne .process "node" }}}
    {{- end }}
  volumes:
  {{- with .root.Values.eventArchive }}
  - name: event-archive
    persistentVolumeClaim: {claimName: {{ . | quote }}}
  {{- end }}
  - name: settings
    configMap: {name: {{ .root.Release.Name }}}
  - name: keys
    projected:
      defaultMode: 0440
      sources:
      - secret:
          name: {{ .root.Values.keys }}
          {{- if eq .process "bridge" }}
          # The Secret has cashier.key or, if it is from an earlier release, admin.key.
          optional: true
          {{- end }}
          items:
          {{- range $path, $key := .keys }}
          - {key: {{ $key }}, path: {{ $path }}}
          {{- end }}
      {{- with $values.files }}
      - secret: {name: {{ . }}}
      {{- end }}
  - name: shm
    emptyDir: {medium: Memory, sizeLimit: {{ $values.sharedMemory }}}
  - name: tmp
    emptyDir: {}
{{- end }}

{{- define "lockstep.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .storageClass }}
storageClassName: {{ . }}
{{- end }}
resources: {requests: {storage: {{ .disk }}}}
{{- end }}
