apiVersion: v1
kind: Service
metadata:
  name: {{ include "akka-kv.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "akka-kv.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
    {{- if include "akka-kv.secret" . }}
    - {name: https, port: {{ include "akka-kv.httpsPort" . }}, targetPort: https}
    {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "akka-kv.name" . }}-nodes
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  # A node needs its peers in order to become ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "akka-kv.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 8080}
    {{- if include "akka-kv.secret" . }}
    - {name: https, port: 8443}
    {{- end }}
    - {name: remote, port: 4053, appProtocol: tcp}
    - {name: cluster, port: 4054, appProtocol: tcp}
