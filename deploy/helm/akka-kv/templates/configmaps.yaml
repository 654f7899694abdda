apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "akka-kv.name" . }}-files
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
data:
  {{- include "akka-kv.files" . | nindent 2 }}
---
# Variables for a pod's start. They stay out of the pods' template, so that changing them restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "akka-kv.name" . }}-ring
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
data:
  RING_FOUNDERS: {{ include "akka-kv.founders" . | quote }}
  RING_SERVICE: {{ include "akka-kv.domain" . }}:4053
  RING_BOOTSTRAP: {{ .Values.ring.bootstrap | quote }}
  RING_RESTORE_FROM: {{ .Values.ring.restoreFrom | quote }}
  {{- if .Values.ring.allowSplitTransactions }}
  KV_ALLOW_SPLIT_TRANSACTIONS: "on"
  {{- end }}
