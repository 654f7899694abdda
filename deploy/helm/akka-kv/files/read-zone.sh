#!/bin/sh
# Writes the zone of this pod's Node to $ZONE_FILE. After a failure, the kubelet runs it again.
set -eu

case $KUBERNETES_SERVICE_HOST in
  *:*) server="[$KUBERNETES_SERVICE_HOST]:$KUBERNETES_SERVICE_PORT" ;;
  *) server="$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT" ;;
esac

# The pipe keeps the token out of the list of processes.
token=$(cat "$ACCOUNT_DIR/token")
if ! node=$(printf 'Authorization: Bearer %s\n' "$token" |
  curl -fsS --globoff --noproxy '*' --max-time 30 --cacert "$ACCOUNT_DIR/ca.crt" \
    -H @- -H 'Accept: application/json' "https://$server/api/v1/nodes/$NODE_NAME"); then
  echo "Cannot read the Node $NODE_NAME from the API server at $server." \
    "Check the chart's ClusterRoleBinding, and that no network policy blocks the connection." >&2
  exit 1
fi

# The image has no JSON parser. Labels contain no spaces, quotes or braces, and quotes within other strings are escaped.
zone=$(printf %s "$node" | tr -d '[:space:]' |
  sed -n 's|.*"labels":{[^}]*"topology\.kubernetes\.io/zone":"\([^"]*\)".*|\1|p')
if [ -z "$zone" ]; then
  echo "The Node $NODE_NAME has no zone." \
    "Run: kubectl label --overwrite node $NODE_NAME topology.kubernetes.io/zone=<zone>" >&2
  exit 1
fi

echo "$zone" > "$ZONE_FILE"
