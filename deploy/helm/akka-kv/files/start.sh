#!/bin/sh
# All pods share one template, so each decides here whether it founds the ring, joins it, or is restored.
set -eu
set -- run --config /etc/akka-kv/chart/node.conf "$@"

case ",$RING_FOUNDERS," in
  *",$KV_HOST:4053,"*)
    export KV_PEERS="$RING_FOUNDERS"
    if [ "$RING_BOOTSTRAP" = false ] && [ ! -e "$KV_DATA/ring" ]; then
      echo "This volume holds no ring, so the node waits for a member. To found a new ring, set ring.bootstrap=auto." >&2
    else
      export KV_FOUND_TOGETHER=on
    fi
    if [ "$RING_BOOTSTRAP" != true ]; then
      export KV_JOIN="$RING_SERVICE"
    fi
    ;;
  *)
    export KV_JOIN="$RING_SERVICE"
    ;;
esac

if [ -n "$RING_RESTORE_FROM" ] && [ ! -e "$KV_DATA/state" ]; then
  set -- "$@" --restore "$RING_RESTORE_FROM/$POD_NAME"
fi

exec akka-kv "$@"
