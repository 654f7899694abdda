{{/*
Compares the values with what is installed. `helm template`, and so Argo CD, looks nothing up, and a rollback renders
nothing, so these checks pass there.
*/}}
{{- define "akka-kv.checkChanges" -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "akka-kv.name" .) -}}
{{- $before := dig "spec" "replicas" 0 $set | int -}}
{{- $after := int .Values.replicas -}}
{{- /* After a stop or an uninstall, only the claims tell how large the ring is. */ -}}
{{- if and $after (or (lt $after $before) (not $before)) -}}
{{- include "akka-kv.checkMembers" (dict "root" . "before" $before "after" $after) -}}
{{- end -}}
{{- range dig "spec" "volumeClaimTemplates" list $set -}}
{{- include "akka-kv.checkVolumes" (dict "root" $ "spec" .spec) -}}
{{- end -}}
{{- end -}}

{{/*
Refuses to omit so many members that some keys lose their majority. A node that has left keeps running, but is not
ready. A pod that has never joined or is broken looks the same, so none of these counts.
*/}}
{{- define "akka-kv.checkMembers" -}}
{{- $name := include "akka-kv.name" .root -}}
{{- $copies := int .root.Values.copies -}}
{{- $members := list -}}
{{- range $i := untilStep .after (add (max .before .after) $copies | int) 1 -}}
{{- $podName := printf "%s-%d" $name $i -}}
{{- $pod := lookup "v1" "Pod" $.root.Release.Namespace $podName -}}
{{- if $pod -}}
{{- range dig "status" "conditions" list $pod -}}
{{- if and (eq .type "Ready") (eq .status "True") -}}
{{- $members = append $members $podName -}}
{{- end -}}
{{- end -}}
{{- else if lt $i $.before -}}
{{- $members = append $members $podName -}}
{{- else -}}
{{- $claim := lookup "v1" "PersistentVolumeClaim" $.root.Release.Namespace (printf "data-%s" $podName) -}}
{{- if and $claim (not (dig "metadata" "deletionTimestamp" "" $claim)) -}}
{{- $members = append $members $podName -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if ge (mul 2 (len $members)) (min $copies (add .after (len $members))) -}}
{{- fail (cat
  (printf "replicas = %d omits %s, which seem to be members of the ring." .after (join ", " $members))
  "Keys would lose the majority of their copies, and requests would fail."
  "Keep those pods, run 'pbm kv leave' in each, and lower replicas once 'pbm kv moves --wait' has returned and they"
  "are not ready. If they have left and are gone, delete their claims. To stop the ring, set replicas=0."
  "See docs/operate/kubernetes.md, 'Removing nodes'") -}}
{{- end -}}
{{- end -}}

{{/* Kubernetes would refuse these too, but only after Helm has changed the other objects, and without a remedy. */}}
{{- define "akka-kv.checkVolumes" -}}
{{- $wanted := .root.Values.persistence -}}
{{- $size := .spec.resources.requests.storage -}}
{{- if ne (include "akka-kv.bytes" $size) (include "akka-kv.bytes" $wanted.size) -}}
{{- fail (cat
  (printf "persistence.size = %s, but the StatefulSet has %s, which Kubernetes cannot change." $wanted.size $size)
  "To enlarge the volumes, patch each claim, run"
  (printf "'kubectl delete statefulset %s --cascade=orphan'," (include "akka-kv.name" .root))
  "and upgrade again; the pods keep running. Volumes cannot shrink."
  "See docs/operate/kubernetes.md, 'Enlarging volumes'") -}}
{{- end -}}
{{- $class := .spec.storageClassName | default "" -}}
{{- if ne $class $wanted.storageClass -}}
{{- fail (cat
  (printf "persistence.storageClass = %q, but the StatefulSet has %q," $wanted.storageClass $class)
  "which Kubernetes cannot change. To give new volumes another class, run"
  (printf "'kubectl delete statefulset %s --cascade=orphan'," (include "akka-kv.name" .root))
  "and upgrade again; the pods keep running") -}}
{{- end -}}
{{- end -}}

{{/* The API server rewrites a quantity: 1024Mi comes back as 1Gi, and 1.1Gi as 1181116006400m. */}}
{{- define "akka-kv.bytes" -}}
{{- $units := dict "m" 1e-3 "" 1.0 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18 -}}
{{- $factor := 1.0 -}}
{{- range list "Ki" "Mi" "Gi" "Ti" "Pi" "Ei" -}}
{{- $factor = mulf $factor 1024 -}}
{{- $_ := set $units . $factor -}}
{{- end -}}
{{- $number := regexFind "^[0-9.]+" (toString .) -}}
{{- mulf $number (get $units (trimPrefix $number (toString .))) | printf "%.0f" -}}
{{- end -}}
