{{- /* Labels of a process: list ROOT PROCESS */}}
{{- define "lockstep.labels" -}}
{{ include "lockstep.release" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "lockstep.release" -}}
app.kubernetes.io/name: lockstep
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- /* Endpoints of a StatefulSet's pods: list ROOT PROCESS REPLICAS PORT. The fully qualified name is in the pod's own
/etc/hosts, so a restarted node resolves its new address before DNS is updated. */}}
{{- define "lockstep.endpoints" -}}
{{- $root := index . 0 }}
{{- $set := printf "%s-%s" $root.Release.Name (index . 1) }}
{{- $domain := printf "%s.%s.svc.%s:%d" $set $root.Release.Namespace $root.Values.clusterDomain (index . 3) }}
{{- $all := list }}
{{- range $i := until (int (index . 2)) }}
{{- $all = append $all (printf "%s-%d.%s" $set $i $domain) }}
{{- end }}
{{- join "," $all }}
{{- end }}

{{- /* Lines of a properties file. Helm reads numbers as floating point, and would write 6.048e+08. */}}
{{- define "lockstep.settings" -}}
{{- range $key, $value := . }}
{{ $key }}={{ if kindIs "float64" $value }}{{ int64 $value }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}

{{- /* The FIX ports that the gateway's settings name, as YAML: port by name. */}}
{{- define "lockstep.fixPorts" -}}
{{- range $name, $key := dict "fix-order-entry" "fix.order.entry.port" "fix-drop-copy" "fix.drop.copy.port" "fix-market-data" "fix.market.data.port" }}
{{- with index $.Values.gateway.settings $key }}
{{ $name }}: {{ int . }}
{{- end }}
{{- end }}
{{- end }}
