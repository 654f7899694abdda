{{- if (.Values.snapshots).follow }}
{{- include "akka-kv.checkSnapshots" . }}
{{- $snapshots := .Values.snapshots }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "akka-kv.snapshotName" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
spec:
  replicas: {{ if or $snapshots.suspend (not (int .Values.replicas)) }}0{{ else }}1{{ end }}
  # A rolling update would wait forever for a volume that only one pod can mount.
  strategy:
    type: Recreate
  # The pod is not ready before its first snapshot is saved. After this time, Helm and Argo CD report a failure.
  progressDeadlineSeconds: {{ include "akka-kv.saveSeconds" $snapshots }}
  selector:
    matchLabels:
      {{- include "akka-kv.snapshotSelector" . | nindent 6 }}
  template:
    {{- include "akka-kv.snapshotPod" . | nindent 4 }}
{{- end }}
