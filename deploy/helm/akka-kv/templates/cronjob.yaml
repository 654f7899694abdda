{{- if (.Values.snapshots).schedule }}
{{- include "akka-kv.checkSnapshots" . }}
{{- end }}
{{- /* A stopped ring has no CronJob. A suspended one would make up for a missed save while the pods are starting. */}}
{{- if and (.Values.snapshots).schedule (int .Values.replicas) }}
{{- $snapshots := .Values.snapshots }}
{{- $s3 := $snapshots.s3 | default dict }}
{{- $secured := include "akka-kv.secret" . }}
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
      {{- /* After --reuse-values from an older chart, the defaults of values.yaml are missing. */}}
      activeDeadlineSeconds: {{ $snapshots.deadlineSeconds | default 21600 | int }}
      template:
        metadata:
          labels:
            # Not the nodes' name: Services, the disruption budget and anti-affinity select by it.
            app.kubernetes.io/name: akka-kv-snapshot
            app.kubernetes.io/instance: {{ .Release.Name | quote }}
            {{- with .Values.podLabels }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        spec:
          restartPolicy: Never
          {{- with .Values.serviceAccountName }}
          {{- include "akka-kv.account" . | nindent 10 }}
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
              command: [akka-kv, snapshot, save{{ with $snapshots.keep }}, --keep={{ int . }}{{ end }}]
              args:
                - {{ include "akka-kv.argument" $snapshots.place }}
                {{- with include "akka-kv.s3Arguments" . | trim }}
                {{- . | nindent 16 }}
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
{{- end }}
