{{- define "akka-kv.checkValues" -}}
{{- if eq (toString .Values.enabled) "false" -}}
{{- fail (printf "enabled=false takes effect only in a dependency with 'condition: %s.enabled'" .Chart.Name) -}}
{{- end -}}
{{- if not (or (include "akka-kv.secret" .) .Values.insecure) -}}
{{- fail "every pod in the cluster could read and write every key: set secure.secret to require API keys (docs/operate/kubernetes.md), or insecure=true if you trust them all" -}}
{{- end -}}
{{- $replicas := int .Values.replicas -}}
{{- if eq $replicas 2 -}}
{{- fail "replicas = 2: must be at least 3, or 1 for development, or 0 to stop all nodes" -}}
{{- end -}}
{{- $restoresAll := and .Values.ring.restoreFrom (eq (toString .Values.ring.bootstrap) "true") -}}
{{- if and $restoresAll (gt $replicas 1) (lt $replicas (int .Values.ring.founders)) -}}
{{- fail (printf "replicas = %d: must be at least ring.founders = %v in a restore of all pods, or some backups are left out" $replicas .Values.ring.founders) -}}
{{- end -}}
{{- if .Values.fromSnapshot -}}
{{- include "akka-kv.checkPlace" . -}}
{{- if .Values.ring.restoreFrom -}}
{{- fail "fromSnapshot and ring.restoreFrom both say what an empty pod starts from: clear one of them" -}}
{{- end -}}
{{- end -}}
{{- with .Values.fromSnapshotAt -}}
{{- if not $.Values.fromSnapshot -}}
{{- fail "fromSnapshotAt needs fromSnapshot, or the pods would found an empty ring: set both, or clear both" -}}
{{- end -}}
{{- /* No node starts with a time that it cannot read, even if it has data. */ -}}
{{- if (toDate "2006-01-02T15:04:05Z07:00" .).IsZero -}}
{{- fail (printf "fromSnapshotAt = %s: there is no such date or time" .) -}}
{{- end -}}
{{- end -}}
{{- range $label, $_ := .Values.podLabels -}}
{{- if hasKey (include "akka-kv.selector" $ | fromYaml) $label -}}
{{- fail (printf "podLabels must not set %s, by which the chart selects its pods" $label) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
At most the pods that exist, since a ring may shrink below the size at which it was founded. So only a single replica
founds a ring alone. Once it has grown, an emptied pod 0 needs the others again.
*/}}
{{- define "akka-kv.founders" -}}
{{- range $i := until (min .Values.ring.founders (.Values.replicas | default .Values.ring.founders) | int) -}}
{{ if $i }},{{ end }}{{ include "akka-kv.name" $ }}-{{ $i }}.{{ include "akka-kv.domain" $ }}:4053
{{- end -}}
{{- end -}}

{{/* Kubernetes fills each field from the other, so an upgrade or rollback that removed only one would change nothing. */}}
{{- define "akka-kv.account" -}}
serviceAccountName: {{ quote . }}
serviceAccount: {{ quote . }}
{{- end -}}

{{/* Empty without access control. After --reuse-values from an older chart, newer values are missing. */}}
{{- define "akka-kv.secret" -}}
{{- with .Values.secure -}}
{{- if and (or .tlsSecret .caSecret .httpsSecret) (not .secret) -}}
{{- fail "secure.tlsSecret, secure.caSecret and secure.httpsSecret need secure.secret, which holds the API keys" -}}
{{- end -}}
{{- .secret | default "" -}}
{{- end -}}
{{- end -}}

{{- define "akka-kv.httpsPort" -}}
{{ .Values.service.httpsPort | default 8443 }}
{{- end -}}

{{/* The Secret and its key that hold the trusted CAs. */}}
{{- define "akka-kv.authorities" -}}
{{- $other := or .Values.secure.caSecret .Values.secure.tlsSecret -}}
{{ dict "name" (or $other .Values.secure.secret) "key" (ternary "ca.pem" "ca.crt" (empty $other)) | toJson }}
{{- end -}}

{{/* Lists each file, so that a CA's key that got into a Secret still reaches no pod. */}}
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
{{- with .Values.secure.httpsSecret }}
- secret:
    name: {{ quote . }}
    items: [{key: tls.crt, path: https.crt}, {key: tls.key, path: https.key}]
{{- end }}
{{- end -}}

{{/*
Zones are only a preference: a rule would also bind a pod that its volume ties to a zone, and could leave it pending.
Anti-affinity gives the emptiest zone its full score, where that of a soft spread constraint fades as the ring grows.
*/}}
{{- define "akka-kv.affinity" -}}
{{- $isZoned := not (empty (include "akka-kv.zoneSource" .)) -}}
{{- $pods := dict "matchLabels" (include "akka-kv.selector" . | fromYaml) -}}
{{- $apart := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" $pods -}}
podAntiAffinity:
  {{- if .Values.antiAffinity.required }}
  requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $apart }}]
  {{- end }}
  {{- if or $isZoned (not .Values.antiAffinity.required) }}
  preferredDuringSchedulingIgnoredDuringExecution:
    {{- if $isZoned }}
    - weight: 100
      podAffinityTerm: {topologyKey: topology.kubernetes.io/zone, labelSelector: {{ toJson $pods }}}
    {{- end }}
    {{- if not .Values.antiAffinity.required }}
    {{- /* An even spread over the zones comes before a machine for each pod. */}}
    - weight: {{ ternary 10 100 $isZoned }}
      podAffinityTerm: {{ toJson $apart }}
    {{- end }}
  {{- end }}
{{- if $isZoned }}
nodeAffinity:
  requiredDuringSchedulingIgnoredDuringExecution:
    nodeSelectorTerms:
      - matchExpressions:
          - {{ include "akka-kv.zoneMachines" . | indent 12 | trim }}
{{- end }}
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

{{/* Only the chart of a release has an appVersion. */}}
{{- define "akka-kv.image" -}}
{{- $noImage := "set image.repository and image.tag to an image built from deploy/Dockerfile" }}
{{- required $noImage .Values.image.repository }}:{{ required $noImage (.Values.image.tag | default .Chart.AppVersion) }}
{{- end }}
