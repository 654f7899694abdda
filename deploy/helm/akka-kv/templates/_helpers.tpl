{{/* A Service's name begins with a letter, and a StatefulSet's must leave room for a revision's hash in a label. */}}
{{- define "akka-kv.name" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,51}$" .Release.Name) -}}
{{- fail "the release name must begin with a letter, and have at most 52 letters, digits and hyphens" -}}
{{- end -}}
{{- .Release.Name -}}
{{- end -}}

{{- define "akka-kv.selector" -}}
app.kubernetes.io/name: akka-kv
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "akka-kv.labels" -}}
{{ include "akka-kv.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* The headless Service's DNS name. Each pod has its own below it. */}}
{{- define "akka-kv.domain" -}}
{{ include "akka-kv.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{- define "akka-kv.founders" -}}
{{- range $i := until (int .Values.ring.founders) -}}
{{ if $i }},{{ end }}{{ include "akka-kv.name" $ }}-{{ $i }}.{{ include "akka-kv.domain" $ }}:4053
{{- end -}}
{{- end -}}

{{- define "akka-kv.bootstrap" -}}
{{ ternary .Release.IsInstall .Values.ring.bootstrap (eq (toString .Values.ring.bootstrap) "auto") }}
{{- end -}}

{{- define "akka-kv.apart" -}}
topologyKey: {{ .Values.antiAffinity.topologyKey | quote }}
labelSelector:
  matchLabels:
    {{- include "akka-kv.selector" . | nindent 4 }}
{{- end -}}

{{- define "akka-kv.files" -}}
start.sh: |
  {{- .Files.Get "files/start.sh" | trim | nindent 2 }}
node.conf: |
  # DNS may go on denying a new pod's name for a while.
  kv.ring.join-timeout = 2m
  {{- .Values.config | nindent 2 }}
{{- end -}}
