apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "akka-kv.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
spec:
  # However large the ring is, any two nodes may hold two of a key's three copies.
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "akka-kv.selector" . | nindent 6 }}
