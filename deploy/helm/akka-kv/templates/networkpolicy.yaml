{{- if (.Values.networkPolicy).enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "akka-kv.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "akka-kv.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080}, {port: 8443}]
    - ports: [{port: 4053}, {port: 4054}]
      from:
        - podSelector:
            matchLabels:
              {{- include "akka-kv.selector" . | nindent 14 }}
{{- end }}
