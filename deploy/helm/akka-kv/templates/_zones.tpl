{{/* Whose label names the zone: "pod" or "node". Empty without zones, and after --reuse-values from an older chart. */}}
{{- define "akka-kv.zoneSource" -}}
{{- if (.Values.zones).enabled -}}
{{- ternary "pod" "node" (empty .Values.zones.fromNode) -}}
{{- else if (.Values.zones).fromNode -}}
{{- fail "zones.fromNode needs zones.enabled=true" -}}
{{- else if (.Values.zones).names -}}
{{- fail "zones.names needs zones.enabled=true" -}}
{{- end -}}
{{- end -}}

{{/* The ServiceAccount that may read Nodes. Empty if none needs to. */}}
{{- define "akka-kv.zoneAccount" -}}
{{- if eq (include "akka-kv.zoneSource" .) "node" -}}
{{- .Values.serviceAccountName | default (printf "%s-zone" (include "akka-kv.name" .)) -}}
{{- end -}}
{{- end -}}

{{/* The machines that have a zone which the ring may use. */}}
{{- define "akka-kv.zoneMachines" -}}
key: topology.kubernetes.io/zone
{{- with .Values.zones.names }}
operator: In
values: {{ toJson . }}
{{- else }}
operator: Exists
{{- end }}
{{- end -}}

{{- define "akka-kv.zoneReader" -}}
name: zone
image: {{ include "akka-kv.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
command: [sh, /etc/akka-kv/chart/read-zone.sh]
env:
  - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
  - {name: ACCOUNT_DIR, value: /etc/akka-kv/account}
  - {name: ZONE_FILE, value: /tmp/zone}
terminationMessagePolicy: FallbackToLogsOnError
# The node's own, which leaves the pod's requests and its QoS class as they are.
resources: {{ toJson .Values.resources }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
volumeMounts:
  - {name: files, mountPath: /etc/akka-kv/chart, readOnly: true}
  - {name: zone-account, mountPath: /etc/akka-kv/account, readOnly: true}
  - {name: tmp, mountPath: /tmp}
{{- end -}}
