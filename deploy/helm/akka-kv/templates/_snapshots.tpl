{{/* A CronJob's name has at most 52 characters. The hash keeps two shortened names apart. */}}
{{- define "akka-kv.snapshotName" -}}
{{- $name := include "akka-kv.name" . -}}
{{- if gt (len $name) 43 -}}
{{- $name = printf "%s-%s" (trunc 34 $name) (sha256sum $name | trunc 8) -}}
{{- end -}}
{{ $name }}-snapshot
{{- end -}}

{{/* The third label keeps the followers of one release's rings apart. */}}
{{- define "akka-kv.snapshotSelector" -}}
app.kubernetes.io/name: akka-kv-snapshot
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- if .Values.snapshots.follow }}
akka-kv/follows: {{ include "akka-kv.name" . | quote }}
{{- end }}
{{- end -}}

{{/* Takes the values under snapshots. After --reuse-values from an older chart, their defaults are missing. */}}
{{- define "akka-kv.saveSeconds" -}}
{{ .deadlineSeconds | default 21600 | int }}
{{- end -}}

{{/* Takes the values under snapshots, and gives the items of a list on one line. */}}
{{- define "akka-kv.snapshotCommand" -}}
akka-kv, snapshot,
{{- if .follow }} follow{{ with .snapshotEvery }}, --snapshot-every={{ . }}{{ end }}
{{- else }} save{{ with .keep }}, --keep={{ int . }}{{ end }}
{{- end }}
{{- with .keepFor | default (ternary "" "7d" (empty .follow)) }}, --keep-for={{ . }}{{ end }}
{{- end -}}

{{/* Each pod's own name, so that the command can skip a node that fails. */}}
{{- define "akka-kv.snapshotUrls" -}}
{{- $url := ternary "http://%s-%d.%s:8080" "https://%s-%d.%s:8443" (empty (include "akka-kv.secret" .)) -}}
{{- range $i := until (int .Values.replicas) -}}
{{ if $i }},{{ end }}{{ printf $url (include "akka-kv.name" $) $i (include "akka-kv.domain" $) }}
{{- end -}}
{{- end -}}

{{/* One argument, as it is: Kubernetes expands $(NAME), and reads $$ as $. */}}
{{- define "akka-kv.argument" -}}
{{ replace "$" "$$" . | toJson }}
{{- end -}}

{{/* The options that lead to the store, as the lines of a list. */}}
{{- define "akka-kv.s3Arguments" -}}
{{- $s3 := .Values.snapshots.s3 | default dict -}}
{{- range $option, $value := omit $s3 "caSecret" }}
{{- if $value }}
- {{ include "akka-kv.argument" (printf "--s3-%s=%s" $option $value) }}
{{- end }}
{{- end }}
{{- if $s3.caSecret }}
- --s3-ca=/etc/akka-kv/s3/ca.pem
{{- end }}
{{- end -}}

{{/* The place and its options, as the lines of a list. */}}
{{- define "akka-kv.placeArguments" -}}
- {{ include "akka-kv.argument" .Values.snapshots.place }}
{{- include "akka-kv.s3Arguments" . }}
{{- end -}}

{{- define "akka-kv.checkPlace" -}}
{{- $snapshots := .Values.snapshots | default dict -}}
{{- $place := required "snapshots.schedule, snapshots.follow or fromSnapshot needs snapshots.place: s3://bucket/path, or /snapshots with snapshots.claim" $snapshots.place -}}
{{- if hasPrefix "s3://" $place -}}
  {{- if $snapshots.claim -}}
  {{- fail "snapshots.claim is for a folder, but snapshots.place is in S3: remove one of them" -}}
  {{- end -}}
{{- else if not (and $snapshots.claim (regexMatch "^/snapshots(/|$)" (clean $place))) -}}
  {{- fail (printf "snapshots.place = %s would not outlive the pod: set snapshots.claim, and use /snapshots or a folder below it" $place) -}}
{{- else if $snapshots.s3 | default dict | values | compact -}}
  {{- fail "snapshots.s3 is set, but snapshots.place is a folder: remove one of them" -}}
{{- end -}}
{{- end -}}

{{- define "akka-kv.checkSnapshots" -}}
{{- include "akka-kv.checkPlace" . -}}
{{- if and (include "akka-kv.secret" .) (not .Values.snapshots.secret) -}}
{{- fail "a secured ring needs snapshots.secret: a Secret whose KV_API_KEY has the roles read and monitor" -}}
{{- end -}}
{{- if and .Values.snapshots.follow .Values.snapshots.schedule -}}
{{- fail "snapshots.follow replaces snapshots.schedule, since a follower saves its own snapshots: clear one of them" -}}
{{- end -}}
{{- if and .Values.snapshots.follow .Values.snapshots.keep -}}
{{- fail "a follower prunes by age, not by number: set snapshots.keep=0, and use snapshots.keepFor" -}}
{{- end -}}
{{- end -}}
