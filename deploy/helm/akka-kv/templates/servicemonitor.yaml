{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "akka-kv.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "akka-kv.selector" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - path: /metrics
      {{- with include "akka-kv.secret" . }}
      port: https
      scheme: https
      authorization:
        credentials: {name: {{ quote . }}, key: monitor.key}
      tlsConfig:
        # Prometheus connects to a pod's address, which no certificate names.
        serverName: {{ include "akka-kv.domain" $ }}
        ca:
          secret: {{ include "akka-kv.authorities" $ }}
      {{- else }}
      port: http
      {{- end }}
      interval: {{ .Values.serviceMonitor.interval }}
      relabelings:
        # The job that docs/monitoring/kv-rules.yml expects.
        - {action: replace, targetLabel: job, replacement: kv}
        # A pod keeps its name, but not its address.
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
