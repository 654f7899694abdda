{{- $account := include "akka-kv.zoneAccount" . }}
{{- if $account }}
{{- $role := printf "akka-kv:%s:%s:zone" .Release.Namespace (include "akka-kv.name" .) }}
{{- if not .Values.serviceAccountName }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $account }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
{{- end }}
# Nodes belong to no namespace, and RBAC cannot limit a pod to its own.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ quote $role }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ quote $role }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $role }}}
subjects:
  - kind: ServiceAccount
    name: {{ quote $account }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
