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

{{/* Empty without access control. After --reuse-values from an older chart, newer values are missing. */}}
{{- define "akka-kv.secret" -}}
{{- with .Values.secure -}}
{{- if and (or .tlsSecret .caSecret) (not .secret) -}}
{{- fail "secure.tlsSecret and secure.caSecret need secure.secret, which holds the API keys" -}}
{{- end -}}
{{- .secret | default "" -}}
{{- end -}}
{{- end -}}

{{- define "akka-kv.httpsPort" -}}
{{ .Values.service.httpsPort | default 8443 }}
{{- end -}}

{{/* The Secret and its key that hold the trusted authorities. */}}
{{- define "akka-kv.authorities" -}}
{{- $other := or .Values.secure.caSecret .Values.secure.tlsSecret -}}
{{ dict "name" (or $other .Values.secure.secret) "key" (ternary "ca.pem" "ca.crt" (empty $other)) | toJson }}
{{- end -}}

{{/* Lists each file, so that an authority's key that got into a Secret still reaches no pod. */}}
{{- define "akka-kv.secureSources" -}}
{{- $authorities := include "akka-kv.authorities" . | fromJson -}}
- secret:
    name: {{ quote .Values.secure.secret }}
    items: [{key: access.conf, path: access.conf}, {key: monitor.key, path: monitor.key}]
- secret:
    name: {{ quote $authorities.name }}
    items: [{key: {{ $authorities.key }}, path: ca.pem}]
- secret:
    {{- with .Values.secure.tlsSecret }}
    name: {{ quote . }}
    items: [{key: tls.crt, path: node.pem}, {key: tls.key, path: node.key}]
    {{- else }}
    name: {{ quote .Values.secure.secret }}
    items: [{key: node.pem, path: node.pem}, {key: node.key, path: node.key}]
    {{- end }}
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
{{- if include "akka-kv.zoneSource" . }}
{{ (.Files.Glob "files/*-zone.sh").AsConfig }}
{{- end }}
node.conf: |
  # DNS may go on denying a new pod's name for a while.
  kv.ring.join-timeout = 2m
  {{- .Values.config | nindent 2 }}
{{- end -}}
