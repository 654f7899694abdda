{{/* The pod of the CronJob, or with snapshots.follow, of the follower's Deployment. */}}
{{- define "akka-kv.snapshotPod" -}}
{{- $snapshots := .Values.snapshots -}}
{{- $s3 := $snapshots.s3 | default dict -}}
{{- $secured := include "akka-kv.secret" . -}}
metadata:
  labels:
    # Not the nodes' name: Services, the disruption budget and anti-affinity select by it.
    {{- include "akka-kv.snapshotSelector" . | nindent 4 }}
    {{- with .Values.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- if not $snapshots.follow }}
  restartPolicy: Never
  {{- else }}
  # The follower takes up to 10 s to store a last point.
  terminationGracePeriodSeconds: 30
  {{- end }}
  {{- with .Values.serviceAccountName }}
  {{- include "akka-kv.account" . | nindent 2 }}
  {{- end }}
  enableServiceLinks: false
  automountServiceAccountToken: false
  securityContext: {{ toJson .Values.podSecurityContext }}
  {{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" }}
  {{- with get $.Values $key }}
  {{ $key }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  containers:
    - name: snapshot
      image: {{ include "akka-kv.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      # What to do. A Job that lists, verifies or restores replaces this, and keeps the args.
      command: [{{ include "akka-kv.snapshotCommand" $snapshots }}]
      args:
        {{- include "akka-kv.placeArguments" . | nindent 8 }}
      {{- if $snapshots.follow }}
      # No liveness probe: a restart cures no outage of the ring or the place, and would abort a long save.
      readinessProbe:
        exec:
          command:
            - akka-kv
            - snapshot
            - list
            - --max-lag={{ $snapshots.maxLag | default "60s" }}
            {{- include "akka-kv.placeArguments" . | nindent 12 }}
        # Each probe starts .NET and lists up to a day's 17,000 files. One that fails lists all changes.
        periodSeconds: 60
        timeoutSeconds: 300
        failureThreshold: 2
      {{- end }}
      {{- with $snapshots.secret }}
      envFrom:
        - secretRef: {name: {{ quote . }}}
      {{- end }}
      env:
        - {name: KV_URL, value: {{ include "akka-kv.snapshotUrls" . | quote }}}
        {{- if $secured }}
        - {name: KV_CA, value: /etc/akka-kv/secure/ca.pem}
        {{- end }}
      terminationMessagePolicy: FallbackToLogsOnError
      {{- with $snapshots.resources }}
      resources: {{ toJson . }}
      {{- end }}
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $secured }}
        - {name: authorities, mountPath: /etc/akka-kv/secure, readOnly: true}
        {{- end }}
        {{- if $s3.caSecret }}
        - {name: s3-authorities, mountPath: /etc/akka-kv/s3, readOnly: true}
        {{- end }}
        {{- if $snapshots.claim }}
        - {name: snapshots, mountPath: /snapshots}
        {{- end }}
  volumes:
    - name: tmp
      emptyDir: {}
    {{- if $secured }}
    {{- $authorities := include "akka-kv.authorities" . | fromJson }}
    - name: authorities
      projected:
        # 0444. Only the CAs' certificates: with the nodes' key, this pod could pose as a node.
        defaultMode: 292
        sources:
          - secret:
              name: {{ quote $authorities.name }}
              items: [{key: {{ $authorities.key }}, path: ca.pem}]
    {{- end }}
    {{- with $s3.caSecret }}
    - name: s3-authorities
      secret: {secretName: {{ quote . }}, items: [{key: ca.crt, path: ca.pem}]}
    {{- end }}
    {{- with $snapshots.claim }}
    - name: snapshots
      persistentVolumeClaim: {claimName: {{ quote . }}}
    {{- end }}
{{- end -}}
