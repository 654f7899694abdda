{{- if (.Values.snapshots).schedule }}
{{- include "akka-kv.checkSnapshots" . }}
{{- end }}
{{- /* A stopped ring has no CronJob. A suspended one would make up for a missed save while the pods are starting. */}}
{{- if and (.Values.snapshots).schedule (int .Values.replicas) }}
{{- $snapshots := .Values.snapshots }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "akka-kv.snapshotName" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
spec:
  schedule: {{ quote $snapshots.schedule }}
  suspend: {{ $snapshots.suspend | default false }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      {{- /* A missed save may start before the ring does. The pauses double from 10 s, and add up to about an hour. */}}
      backoffLimit: 12
      podFailurePolicy:
        rules:
          # Waiting cures neither a store that fails, nor wrong arguments, nor a refused key.
          - action: FailJob
            onExitCodes: {containerName: snapshot, operator: In, values: [1, 2, 4]}
      activeDeadlineSeconds: {{ include "akka-kv.saveSeconds" $snapshots }}
      template:
        {{- include "akka-kv.snapshotPod" . | nindent 8 }}
{{- end }}
