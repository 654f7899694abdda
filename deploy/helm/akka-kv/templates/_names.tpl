{{/*
Nodes and their volumes are known by this name, so its default stays the release's, even in a dependency.
A Service's name begins with a letter, and a StatefulSet's must leave room for a revision's hash in a label.
*/}}
{{- define "akka-kv.name" -}}
{{- $name := .Values.fullnameOverride | default (list .Release.Name .Values.nameOverride | compact | join "-") -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,50}[a-z0-9])?$" $name) -}}
{{- fail (printf "the name %q must be a DNS label that begins with a letter and has at most 52 characters: change the release name, nameOverride or fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{/* Keeps the rings of one release apart. A third label would not: a selector without it would match them all. */}}
{{- define "akka-kv.selector" -}}
{{- $name := include "akka-kv.name" . -}}
app.kubernetes.io/name: akka-kv{{ if ne $name .Release.Name }}.{{ $name }}{{ end }}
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
