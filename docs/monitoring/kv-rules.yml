# Prometheus alerting rules. They expect the nodes in the job "kv". docs/reference/metrics.md describes each metric.
# Nodes belong to one ring if they agree in the labels cluster, namespace and service, any of which may be absent.
groups:
  - name: kv
    rules:
      - alert: KvNoTargets
        expr: absent(up{job="kv"})
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus knows of no node"
          description: "The job 'kv' has no targets. Check that the nodes exist, and the scrape configuration or ServiceMonitor."

      # A deleted pod has no 'up' series, so only the past tells that its ring should exist.
      - alert: KvRingDown
        expr: |
          count by (cluster, namespace, service) (count_over_time(up{job="kv"}[1d]))
          unless count by (cluster, namespace, service) (up{job="kv"} == 1)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "All nodes{{ with $labels.service }} of {{ . }}{{ end }}{{ with $labels.namespace }} in {{ . }}{{ end }} are down or gone"
          description: "If they are running, check their certificates and Prometheus's API key. If you removed or relabelled the ring, silence this alert for a day."

      # Most nodes must agree, since one that is cut off calls the ring unavailable. A node of an older release has no
      # verdict: it disagrees while it misses at most one peer, and otherwise abstains.
      - alert: KvRingUnavailable
        expr: |
          avg by (cluster, namespace, service) (
            kv_ring_health{status="unavailable"}
            or on (cluster, namespace, service, instance)
            0 * (sum by (cluster, namespace, service, instance) (1 - kv_peer_up) <= 1)
          ) > 0.5
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The ring{{ with $labels.service }} {{ . }}{{ end }}{{ with $labels.namespace }} in {{ . }}{{ end }} is unavailable"
          description: "Some keys have no majority that reads and stores, no node is ready, or data is lost. 'akka-kv status' gives the reasons, and what to do."

      # A rolling restart degrades the ring too. Raise the time if yours takes longer.
      - alert: KvRingDegraded
        expr: avg by (cluster, namespace, service) (kv_ring_health{status="degraded"}) >= 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The ring{{ with $labels.service }} {{ . }}{{ end }}{{ with $labels.namespace }} in {{ . }}{{ end }} is degraded"
          description: "Every key has a majority, but one more fault may block requests. 'akka-kv status' gives the reasons, and what to do."

      - alert: KvStorageFailing
        expr: kv_node_fault{fault=~"cannot-read|cannot-write"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The storage of {{ $labels.instance }} is failing: {{ $labels.fault }}"
          description: "Check its disk or database, and stop no other node. 'akka-kv status' and log event 2481 give the cause."

      - alert: KvStorageSlow
        expr: kv_node_fault{fault="slow-storage"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The storage of {{ $labels.instance }} is too slow"
          description: "Its commits or reads often fail, or take longer than kv.replication.deadline. Check the load on its disk or database."

      - alert: KvNodeDown
        expr: up{job="kv"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: "Requests succeed while a majority of each key's replicas is up. Restart the node; its peers store hints for the writes it misses."

      # A join, refill or restore may take hours, and is excused while data moves. Any node's progress counts, since a
      # joiner that has its share waits for the others.
      - alert: KvNodeNotReady
        expr: |
          kv_ready == 0 unless ignoring (place, stage) (
            (kv_ring_place{place=~"joining|arriving"} or kv_transfer_active{stage=~"refilling|restoring"} == 1)
            and on (cluster, namespace, service)
            (changes(kv_transfer_remaining_bytes[10m]) > 0 or changes(kv_transfer_remaining_partitions[10m]) > 0)
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running, but not ready"
          description: "Its /health/ready gives the reason. Stop no other node. See docs/operate/troubleshoot.md."

      - alert: KvPartFailing
        expr: increase(kv_part_failures_total[1h]) >= 3
        labels:
          severity: warning
        annotations:
          summary: "The part '{{ $labels.part }}' of {{ $labels.instance }} keeps failing"
          description: "The node restarts it each time, but its work may not get done. The log has the exception: see docs/operate/troubleshoot.md."

      - alert: KvPeerUnreachable
        expr: kv_peer_up == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot reach {{ $labels.peer }}"
          description: "The peer is down or too slow. If it is running and healthy, check the network between the two nodes."

      # The median of the nodes' views, since a node that is cut off sees all other zones as down.
      - alert: KvZoneDown
        expr: quantile by (cluster, namespace, service, ring_zone) (0.5, kv_zone_members_up{ring_zone!=""}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Zone {{ $labels.ring_zone }} is down"
          description: "One more failure may block requests. Stop no other node. See docs/operate/zones.md."

      - alert: KvSeveralZonesDegraded
        expr: |
          count by (cluster, namespace, service) (
            quantile by (cluster, namespace, service, ring_zone) (0.5, kv_zone_members - kv_zone_members_up) >= 1
          ) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Nodes are down or slow in {{ $value }} zones"
          description: "With three copies, the keys that they share have no majority. 'pbm kv status' names the nodes."

      - alert: KvZoneNotApplied
        expr: kv_zone_differs == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The configured zone of {{ $labels.instance }} is not its applied one"
          description: "Copies of a key may share a zone. Correct its --zone, or run 'pbm kv zones --apply'."

      - alert: KvRequestsFail
        expr: |
          sum by (cluster, namespace, service, instance) (rate(kv_requests_total{outcome="failed"}[5m]))
          > 0.001 * sum by (cluster, namespace, service, instance) (rate(kv_requests_total[5m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is failing more than 0.1% of requests"
          description: "Too few replicas are answering in time. Check which peers are down or slow. If many requests fail, 'akka-kv status' shows the commonest failure."

      # A node's rate is the lowest at which 'akka-kv status' warns. One burst leaves the range before the alert fires.
      - alert: KvRingOverloaded
        expr: sum by (cluster, namespace, service) (rate(kv_admission_refusals_total[2m]) >= 5)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The ring{{ with $labels.service }} {{ . }}{{ end }}{{ with $labels.namespace }} in {{ . }}{{ end }} is overloaded"
          description: "It refuses {{ $value | humanize }} requests per second for lack of capacity. 'akka-kv status' names the largest client to an admin. See docs/operate/troubleshoot.md."

      - alert: KvRequestsRefused
        expr: rate(kv_requests_refused_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is refusing {{ $value | humanize }} requests per second"
          description: "The node is answering 429 or 503, usually because of overload; the responses give the reason. See docs/operate/troubleshoot.md."

      - alert: KvHintsDropped
        expr: sum by (cluster, namespace, service, instance, reason) (increase(kv_hints_dropped_total{reason!="moved"}[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has dropped hints: {{ $labels.reason }}"
          description: "A replica has missed writes, and stays stale until the next repair or a read of the keys. See docs/design/repair.md."

      - alert: KvHintsOld
        expr: kv_hints_oldest_age_seconds > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has had undelivered hints for {{ $value | humanizeDuration }}"
          description: "Hints are dropped after kv.hints.window (3 h by default). Bring the missing node back before then."

      - alert: KvDamagedRows
        expr: kv_damaged_rows > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} damaged rows"
          description: "Other replicas normally still have these keys. Check the disk, and see docs/operate/troubleshoot.md."

      - alert: KvClockAhead
        expr: kv_clock_ahead_seconds > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has seen versions {{ $value | humanizeDuration }} ahead of its clock"
          description: "A node's clock is wrong, or all clocks have stepped back. Check time synchronization, and see 'Wrong clocks' in docs/operate/troubleshoot.md."

      - alert: KvSlowSyncs
        expr: histogram_quantile(0.99, sum by (cluster, namespace, service, instance, le) (rate(kv_journal_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Journal syncs on {{ $labels.instance }} take {{ $value | humanizeDuration }} (99th percentile)"
          description: "Every write waits for a sync. Check for other load on the disk."

      - alert: KvMemtablesFull
        expr: kv_memtable_bytes > 0.9 * kv_memtable_limit_bytes
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is about to delay or refuse writes"
          description: "Flushes are failing or falling behind. See the node's log for the cause."

      - alert: KvDiskLow
        expr: kv_disk_free_bytes < 2 * kv_disk_floor_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has only {{ $value | humanize1024 }}B of disk space left"
          description: "It will refuse new values at kv.storage.min-free-space. Delete keys, or add space or nodes."

      - alert: KvDiskFull
        expr: kv_disk_full == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is refusing new values: its disk is nearly full"
          description: "Reads and deletes still work. Delete keys or add space. See docs/operate/troubleshoot.md."

      - alert: KvRingsDiffer
        expr: count by (cluster, namespace, service) (count by (cluster, namespace, service, version) (kv_ring_info)) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The nodes report {{ $value }} different ring versions"
          description: "Ring changes normally spread within seconds. Check that the nodes can reach each other. See docs/operate/troubleshoot.md."

      # The hour suits the default kv.repair.interval of 10 minutes.
      - alert: KvRepairOverdue
        expr: |
          kv_repair_oldest_age_seconds > 3600 and kv_ring_members > 1 and kv_ring_moving == 0
          and ignoring (place) kv_ring_place{place="member"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has had no complete repair for {{ $value | humanizeDuration }}"
          description: "Replicas may differ, and tombstones are not purged. 'pbm kv repair' shows which node is missing."

      - alert: KvPartitionsLost
        expr: max_over_time(kv_transfer_lost_partitions[2m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot refill {{ $value }} partitions: a majority of their copies is lost"
          description: "Requests for these partitions fail, and acknowledged writes may be lost. Restore a backup if there is one, then run 'pbm kv accept-loss'. See docs/operate/troubleshoot.md."

      - alert: KvBackupsMissing
        expr: max by (cluster, namespace, service) (kv_restore_lost_partitions) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions were restored from too few backups"
          description: "Keys may be missing or stale. 'pbm kv status' names the missing backups. See docs/operate/backup.md."

      - alert: KvMoveStalled
        expr: |
          (sum by (cluster, namespace, service) (kv_transfer_waiting) > 0)
          == sum by (cluster, namespace, service) (kv_transfer_active)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A move or refill is stalled"
          description: "'pbm kv moves' shows which node it is waiting for. Bring that node back, or remove it."

      # Lower the threshold for certificates that are renewed with less than 14 days left.
      - alert: KvCertificateExpiring
        expr: kv_access_certificate_time_left_seconds > 0 and kv_access_certificate_time_left_seconds < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Clients or peers will then refuse the node, and Prometheus may too. The node's log names the certificate. Renew it; no restart is needed. See docs/operate/security.md."

      - alert: KvCertificateExpired
        expr: kv_access_certificate_time_left_seconds <= 0
        labels:
          severity: critical
        annotations:
          summary: "A certificate of {{ $labels.instance }} has expired"
          description: "The node is not ready, and new connections fail, until it is renewed. See docs/operate/security.md."

      # Lower the threshold if your API keys last less than 14 days.
      - alert: KvApiKeyExpiring
        expr: min by (cluster, namespace, service) (kv_access_api_key_time_left_seconds) < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "An API key expires in {{ $value | humanizeDuration }}"
          description: "Its clients will then get 401. 'akka-kv status' names the API key to an admin. Give the clients a new one, and remove the old one. See docs/operate/security.md."

      - alert: KvAuditRecordsDropped
        expr: increase(kv_audit_dropped_records_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has dropped audit records"
          description: "Its log was not read in time or could not be written, and event 13 says how many records are missing. Check the log's collector. See docs/operate/audit.md."

      - alert: KvAccessFileRejected
        expr: kv_access_files_rejected > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has rejected a changed certificate or access.conf"
          description: "Revoked API keys may still work, and the next start will fail. Log events 3003 and 3004 give the reason."
