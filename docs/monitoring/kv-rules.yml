# Alerts for Prometheus. They expect the nodes in the job "kv". docs/metrics.md says what each metric means.
groups:
  - name: kv
    rules:
      - alert: KvNodeDown
        expr: up{job="kv"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Requests go on as long as a majority of a key's replicas is up. Start the node again; the others keep its writes meanwhile."

      - alert: KvPeerUnreachable
        expr: kv_peer_up == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not reach {{ $labels.peer }}"
          description: "If that node itself answers, the network between the two is cut."

      - alert: KvRequestsFail
        expr: sum by (instance) (rate(kv_requests_total{outcome="failed"}[5m])) > 0.001 * sum by (instance) (rate(kv_requests_total[5m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} fails more than 1 of 1000 requests"
          description: "Too few replicas answer in time. See which peers are down or slow."

      - alert: KvRequestsRefused
        expr: rate(kv_requests_refused_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} turns away {{ $value | humanize }} requests a second"
          description: "The node is overloaded. See docs/overload.md."

      - alert: KvHintsDropped
        expr: sum by (instance, reason) (increase(kv_hints_dropped_total{reason!="moved"}[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has dropped hints: {{ $labels.reason }}"
          description: "A replica has missed writes. Reading the keys repairs it."

      - alert: KvHintsOld
        expr: kv_hints_oldest_age_seconds > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has kept hints for {{ $value | humanizeDuration }}"
          description: "They are dropped after kv.hints.window, 3 h unless configured. Bring their node back before that."

      - alert: KvDamagedRows
        expr: kv_damaged_rows > 0
        labels:
          severity: critical
        annotations:
          summary: "The entry table of {{ $labels.instance }} has {{ $value }} damaged rows"
          description: "Other replicas still have these keys. See docs/storage.md, and the disk."

      - alert: KvClockAhead
        expr: kv_clock_ahead_seconds > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has seen versions {{ $value | humanizeDuration }} ahead of its clock"
          description: "The clock of a node is wrong. Beyond kv.clock.max-drift its writes are refused."

      - alert: KvSlowSyncs
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(kv_journal_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Syncs of {{ $labels.instance }} take {{ $value | humanizeDuration }}"
          description: "Every write waits for one. See what else uses the disk."

      - alert: KvMemtablesFull
        expr: kv_memtable_bytes > 0.9 * kv_memtable_limit_bytes
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is about to delay or refuse writes"
          description: "Flushes fail or do not keep up. The log says why."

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
          summary: "{{ $labels.instance }} refuses new values: its disk is nearly full"
          description: "Reads and deletes still work. Delete keys or add space. See docs/storage.md."

      - alert: KvRingsDiffer
        expr: count(count by (version) (kv_ring_info)) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The nodes work with {{ $value }} different rings"
          description: "Nodes tell each other of changes within seconds, unless they cannot reach each other. See docs/ring.md."

      # The hour suits the default kv.repair.interval of 10 minutes.
      - alert: KvRepairOverdue
        expr: kv_repair_oldest_age_seconds > 3600 and on (instance) kv_ring_place{place="member"} and on (instance) kv_ring_members > 1 and on (instance) kv_ring_moving == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has had no complete repair for {{ $value | humanizeDuration }}"
          description: "Replicas may differ, and tombstones stay. 'pbm kv repair' says which node is missing."

      - alert: KvPartitionsLost
        expr: max_over_time(kv_transfer_lost_partitions[2m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot refill {{ $value }} partitions: a majority of their copies is lost"
          description: "Their requests fail, and acknowledged writes may be gone. Restore a backup if there is one, then run 'pbm kv accept-loss'. See docs/repair.md."

      - alert: KvMoveStalled
        expr: sum(kv_transfer_waiting) > 0 and sum(kv_transfer_waiting) == sum(kv_transfer_active)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A move or a refill makes no progress"
          description: "'pbm kv moves' says which node it waits for. Bring that back, or remove it."

      # Lower the threshold for certificates that are renewed with less than 14 days left.
      - alert: KvCertificateExpiring
        expr: kv_access_certificate_time_left_seconds > 0 and kv_access_certificate_time_left_seconds < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Clients and peers will then refuse the node, and so will this scraper. Renew it; no restart is needed. See docs/security.md."

      - alert: KvCertificateExpired
        expr: kv_access_certificate_time_left_seconds <= 0
        labels:
          severity: critical
        annotations:
          summary: "The certificate of {{ $labels.instance }} has expired"
          description: "New connections fail until it is renewed. See docs/security.md."

      - alert: KvAccessFileRejected
        expr: kv_access_files_rejected > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has rejected a changed certificate or access.conf"
          description: "Revoked API keys may still work, and the next start will fail. Log events 3003 and 3004 name the fault."
