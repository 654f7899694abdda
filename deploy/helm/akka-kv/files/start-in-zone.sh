#!/bin/sh
# Passes the zone on to the node. The node refuses an empty one too, but cannot name the remedy.
set -eu

if [ -n "${ZONE_FILE:-}" ]; then
  KV_ZONE=$(cat "$ZONE_FILE")
fi

if [ -z "${KV_ZONE:-}" ]; then
  echo "This pod has no label topology.kubernetes.io/zone. Label its Node, and delete the pod." \
    "Before Kubernetes 1.35, first set zones.fromNode=true." >&2
  exit 1
fi

export KV_ZONE
exec sh "$(dirname "$0")/start.sh" "$@"
