{{- include "akka-kv.checkValues" . }}
{{- include "akka-kv.checkChanges" . }}
{{- $secret := include "akka-kv.secret" . }}
{{- $zoneSource := include "akka-kv.zoneSource" . }}
{{- $snapshots := ternary .Values.snapshots dict (not (empty .Values.fromSnapshot)) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "akka-kv.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "akka-kv.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "akka-kv.name" . }}-nodes
  # Started in order, a pod that needs a refill would wait forever for the pods after it.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      {{- include "akka-kv.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "akka-kv.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        checksum/files: {{ include "akka-kv.files" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      # A Service named kv-http would set KV_HTTP_PORT=tcp://...
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ add .Values.stop.drainSeconds .Values.stop.quorumSeconds 30 }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      {{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" "topologySpreadConstraints" }}
      {{- with get $.Values $key }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ toJson . }}
      {{- end }}
      affinity:
        {{- include "akka-kv.affinity" . | nindent 8 }}
      {{- with include "akka-kv.zoneAccount" . | default .Values.serviceAccountName }}
      {{- include "akka-kv.account" . | nindent 6 }}
      {{- end }}
      {{- if eq $zoneSource "node" }}
      initContainers:
        - {{ include "akka-kv.zoneReader" . | indent 10 | trim }}
      {{- end }}
      containers:
        - name: node
          image: {{ include "akka-kv.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [sh, /etc/akka-kv/chart/{{ if $zoneSource }}start-in-zone.sh{{ else }}start.sh{{ end }}]
          {{- with .Values.fromSnapshot }}
          args:
            - {{ include "akka-kv.argument" (printf "--restore=%s" $snapshots.place) }}
            - --id={{ . }}
            {{- with $.Values.fromSnapshotAt }}
            - --at={{ . }}
            {{- end }}
            {{- with include "akka-kv.s3Arguments" $ | trim }}
            {{- . | nindent 12 }}
            {{- end }}
          {{- end }}
          envFrom:
            {{- with $snapshots.secret }}
            # A pod with data must start without it.
            - secretRef: {name: {{ quote . }}, optional: true}
            {{- end }}
            - configMapRef:
                name: {{ include "akka-kv.name" . }}-ring
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: KV_HOST
              value: $(POD_NAME).{{ include "akka-kv.domain" . }}
            - name: KV_DEFAULT_FROM
              value: {{ .Values.copies | quote }}
            {{- with .Values.journal }}
            - {name: KV_JOURNAL, value: {{ quote . }}}
            {{- end }}
            # .NET optimizes busy code at once, so a restarted node is fast sooner.
            - name: DOTNET_TC_CallCountingDelayMs
              value: "0"
            {{- $memory := dig "limits" "memory" "1Gi" (.Values.resources | default dict) | default "1Gi" }}
            {{- /* A server-side apply refuses a variable that is listed twice. */}}
            {{- $isGiven := false }}
            {{- range .Values.extraEnv }}{{ $isGiven = or $isGiven (eq .name "DOTNET_GCGen0MaxBudget") }}{{ end }}
            {{- if and (not $isGiven) (ge (include "akka-kv.bytes" $memory | float64) 1073741824.0) }}
            # Up to 48 MiB between two garbage collections. A smaller node needs that memory for its requests.
            - {name: DOTNET_GCGen0MaxBudget, value: "0x3000000"}
            {{- end }}
            {{- if eq $zoneSource "pod" }}
            - name: KV_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            {{- else if eq $zoneSource "node" }}
            - {name: ZONE_FILE, value: /tmp/zone}
            {{- end }}
            {{- if $secret }}
            - {name: KV_SECURE, value: /etc/akka-kv/secure}
            # For pbm in the pod.
            - {name: KV_CA, value: /etc/akka-kv/secure/ca.pem}
            - name: KV_API_KEY
              valueFrom:
                secretKeyRef: {name: {{ quote $secret }}, key: monitor.key}
            {{- else }}
            - {name: KV_INSECURE, value: "on"}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            {{- if $secret }}
            - {name: https, containerPort: 8443}
            {{- end }}
            - {name: remote, containerPort: 4053}
            - {name: cluster, containerPort: 4054}
          # Only readiness depends on peers and refills, and failing it kills nothing.
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: {{ div .Values.startupSeconds 5 }}
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Not ready while every request would fail. Pods start in parallel and resolve each other regardless.
          readinessProbe:
            httpGet: {path: "/health/ready?quorum=true", port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            # A rolling update ignores the disruption budget, and may stop this pod while another one is down.
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - >-
                    sleep {{ .Values.stop.drainSeconds }};
                    {{- /* Unlike the variable, the file follows a change of the Secret. */}}
                    {{- if $secret }}
                    export KV_API_KEY=`cat /etc/akka-kv/secure/monitor.key`;
                    {{- end }}
                    exec pbm --timeout {{ .Values.stop.quorumSeconds }} kv can-stop --wait
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{ toJson .Values.resources }}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/akka-kv}
            - {name: files, mountPath: /etc/akka-kv/chart, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $secret }}
            # No subPath: it would never be updated.
            - {name: secure, mountPath: /etc/akka-kv/secure, readOnly: true}
            {{- end }}
            {{- if ($snapshots.s3).caSecret }}
            - {name: s3-authorities, mountPath: /etc/akka-kv/s3, readOnly: true}
            {{- end }}
            {{- if $snapshots.claim }}
            - {name: snapshots, mountPath: /snapshots, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: files
          configMap:
            name: {{ include "akka-kv.name" . }}-files
        - name: tmp
          emptyDir: {}
        {{- if eq $zoneSource "node" }}
        # Only the init container mounts it, so the node gets no token.
        - name: zone-account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
        {{- end }}
        {{- if $secret }}
        - name: secure
          projected:
            # 0440. The files belong to root and to the pod's fsGroup.
            defaultMode: 288
            sources:
              {{- include "akka-kv.secureSources" . | nindent 14 }}
        {{- end }}
        {{- with ($snapshots.s3).caSecret }}
        - name: s3-authorities
          secret: {secretName: {{ quote . }}, items: [{key: ca.crt, path: ca.pem}], optional: true}
        {{- end }}
        {{- with $snapshots.claim }}
        - name: snapshots
          persistentVolumeClaim: {claimName: {{ quote . }}, readOnly: true}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    # The API server adds these two fields, and Argo CD would report their absence as drift.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
