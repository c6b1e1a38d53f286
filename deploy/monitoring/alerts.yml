# Alert rules for Prometheus, made from deploy/monitoring/monitoring.yml.
groups:
- name: lockstep
  rules:
  - alert: LockstepNodeDown
    expr: up{job="lockstep-node"} == 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: Node {{ $labels.instance }} does not answer.
      description: With one of three nodes down the exchange trades on. With two down it stands still. Read the end of its log. Start it if nothing does, see "Starting a node again" in the manual. If its disk is lost, start it with an empty data.dir.
      runbook: docs/reference/alerts.md#lockstepnodedown
  - alert: LockstepProcessDown
    expr: up{job=~"lockstep-(gateway|bridge)"} == 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} does not answer.'
      description: Without a gateway nobody trades over HTTP. Without the bridge both stores stand still, and catch up later. Read the end of its log, and start it again. Nothing is lost by that.
      runbook: docs/reference/alerts.md#lockstepprocessdown
  - alert: LockstepNotReady
    expr: lockstep_ready == 0
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} runs, but cannot do its work.'
      description: The process answers, and its /readyz says 503 with the reason. Ask /readyz for the reason. After a start it may be reading events, which ends by itself.
      runbook: docs/reference/alerts.md#lockstepnotready
  - alert: LockstepNoLeader
    expr: (count(cluster_node_role == 2) or vector(0)) == 0
    for: 15s
    labels:
      severity: critical
    annotations:
      summary: No node leads, so nobody can trade.
      description: An election takes a second or two. This one does not end, or no node answers. See that two nodes run and reach each other on their UDP ports. If they do, stop all three, and start them together.
      runbook: docs/reference/alerts.md#lockstepnoleader
  - alert: LockstepLeaderChanges
    expr: max(increase(cluster_election_count[15m])) > 3
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The nodes have elected {{ $value | printf "%.0f" }} times in 15 minutes.
      description: Each election stops trading for a second or two. A leader that is silent for a second loses its place. Look for a machine that is too busy, a slow disk, long pauses of the garbage collector, or a lossy network.
      runbook: docs/reference/alerts.md#lockstepleaderchanges
  - alert: LockstepNodeBehind
    expr: scalar(max(lockstep_event_seq)) - lockstep_event_seq > 10000
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} is {{ $value | printf "%.0f" }} events behind.
      description: A node that was started again catches up. Until then one more failure may stop trading. If the number does not fall, compare the machine's processor and disk with those of the other nodes.
      runbook: docs/reference/alerts.md#lockstepnodebehind
  - alert: LockstepNodesDiffer
    expr: max(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq))) != min(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq))) or max(increase(lockstep_differences_total[15m])) > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: Two nodes have different events at the same place.
      description: All nodes compute the same. One of them has a faulty memory or disk, or another version. Stop taking orders. Run "verify", which names the node that differs from the two others. Stop that node, keep its data folder, and start it on another machine with an empty one.
      runbook: docs/reference/alerts.md#lockstepnodesdiffer
  - alert: LockstepSlowDisk
    expr: rate(archive_recorder_total_write_time[5m]) / 1e9 > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} writes to its disk {{ $value | humanizePercentage }} of the time.
      description: With the profile durable each order waits for the disks of a majority. This one has no time left. Give the node a disk of its own that forces writes fast. See what else writes to it.
      runbook: docs/reference/alerts.md#lockstepslowdisk
  - alert: LockstepDiskFilling
    expr: predict_linear(lockstep_disk_free_bytes{folder!="aeron.dir"}[6h], 4 * 86400) < 0 and predict_linear(lockstep_disk_free_bytes[30m], 4 * 86400) < 0 and lockstep_disk_free_bytes offset 30m
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} will be full within four days.
      description: The nodes keep their log and all events. A node whose disk is full stops. Make the disk larger, or move the folder to a larger one while the process is stopped.
      runbook: docs/reference/alerts.md#lockstepdiskfilling
  - alert: LockstepDiskFull
    expr: lockstep_disk_free_bytes / lockstep_disk_size_bytes < 0.05
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left.
      description: A node whose disk is full stops. All nodes fill at the same pace. Free space that is not the exchange's at once. Never delete files in a data folder.
      runbook: docs/reference/alerts.md#lockstepdiskfull
  - alert: LockstepStoreBehind
    expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 1000
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.stage }} is {{ $value | printf "%.0f" }} events behind the exchange.'
      description: Trading goes on. Consumers of Kafka and readers of old orders see the past. Look at the load of the store. The bridge catches up by itself when the store is fast enough.
      runbook: docs/reference/alerts.md#lockstepstorebehind
  - alert: LockstepStoreFarBehind
    expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 10000
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.stage }} is {{ $value | printf "%.0f" }} events behind the exchange.'
      description: The store takes less than the exchange makes, or it is down. See error in the bridge's /status. Start the store, or give it more machines.
      runbook: docs/reference/alerts.md#lockstepstorefarbehind
  - alert: LockstepNothingStored
    expr: sum by (sink) (increase(lockstep_bridge_stored_events_total[5m])) == 0 and on() max(increase(lockstep_event_seq[5m])) > 0
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.sink }} has taken nothing for minutes, although there are events.'
      description: The bridge runs, yet this store does not move. See state and error in the bridge's /status, then the store's own log.
      runbook: docs/reference/alerts.md#lockstepnothingstored
  - alert: LockstepVerifyFailed
    expr: lockstep_verify_ok == 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: The last run of verify has found a difference.
      description: A node, Kafka or the database does not hold what the others do. Run "verify" again and read its lines that begin with FAIL. To fill a store afresh, see "Pause, rebuild, skip" in the manual.
      runbook: docs/reference/alerts.md#lockstepverifyfailed
  - alert: LockstepVerifyOld
    expr: time() - lockstep_verify_time_seconds > 2 * 86400
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: verify last ended {{ $value | humanizeDuration }} ago.
      description: Nobody would notice that a store lacks something old. See why the scheduler does not run it, or why it does not end.
      runbook: docs/reference/alerts.md#lockstepverifyold
  - alert: LockstepBackupOld
    expr: time() - lockstep_backup_time_seconds > 2 * 86400
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The last backup is {{ $value | humanizeDuration }} old.
      description: If all nodes lose their disks now, everything since then is lost. Read "journalctl -u lockstep-backup". See that its folder has room.
      runbook: docs/reference/alerts.md#lockstepbackupold
  - alert: LockstepSinkRetrying
    expr: lockstep_bridge_state == 1
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: The bridge cannot write to {{ $labels.part }}.
      description: The store is down or slow. The bridge tries again until it works. Start the store.
      runbook: docs/reference/alerts.md#lockstepsinkretrying
  - alert: LockstepSinkHalted
    expr: lockstep_bridge_state == 2
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: The bridge has stopped writing to {{ $labels.part }}.
      description: An event did not follow from the one before, or the store belongs to another exchange. Nothing was skipped. Read error in the bridge's /status. To fill the store afresh, see "Fill a store again" in the manual.
      runbook: docs/reference/alerts.md#lockstepsinkhalted
  - alert: LockstepOperationsStalled
    expr: lockstep_bridge_operations_stalled_seconds > 60
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: The bridge has not answered deposits and withdrawals for {{ $value | humanizeDuration }}.
      description: Records wait in balance.operations. None is lost, and each is answered when the cause is gone. Read error under operations in the bridge's /status.
      runbook: docs/reference/alerts.md#lockstepoperationsstalled
  - alert: LockstepSlowAnswers
    expr: histogram_quantile(0.5, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.01 or histogram_quantile(0.99, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.025
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Commands wait {{ $value | humanizeDuration }} for the cluster.
      description: Half of them wait more than 10 ms, or one in a hundred more than 25 ms. With disks that force writes fast it takes a few milliseconds. Look at the dashboard "Cluster" for a slow disk, and at "Machine" for a processor without rest.
      runbook: docs/reference/alerts.md#lockstepslowanswers
  - alert: LockstepOverloaded
    expr: sum by (instance) (rate(lockstep_gateway_requests_total{status="503"}[1m])) > 1
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Gateway {{ $labels.instance }} refuses {{ $value | printf "%.0f" }} requests a second for want of room.
      description: More requests come than the cluster takes. Those that are refused changed nothing. See which address sends them, and lower limit.weight.per.minute or limit.orders.per.10.seconds.
      runbook: docs/reference/alerts.md#lockstepoverloaded
  - alert: LockstepReadModelStale
    expr: lockstep_gateway_model_age_seconds > 5
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: What clients of {{ $labels.instance }} read is {{ $value | humanizeDuration }} old.
      description: The gateway gets events too slowly, or from no node. See that a node's archive port can be reached from the gateway.
      runbook: docs/reference/alerts.md#lockstepreadmodelstale
  - alert: LockstepReadModelGap
    expr: lockstep_gateway_version_gaps_total > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: Gateway {{ $labels.instance }} has missed changes of balances.
      description: What it shows may be wrong. The cluster decides by its own balances, so no money is. Start the gateway again, which reads all events afresh. Report it with the gateway's log.
      runbook: docs/reference/alerts.md#lockstepreadmodelgap
  - alert: LockstepErrors
    expr: increase(lockstep_errors_total[5m]) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} has logged an error.
      description: Nodes log an error only for a fault of their own. Read the node's log.
      runbook: docs/reference/alerts.md#locksteperrors
  - alert: LockstepRepliesDropped
    expr: increase(lockstep_dropped_replies_total[5m]) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} has ended the session of a client that does not read.
      description: 32 MB of replies waited for a client over SBE. What it sent is applied, but it does not hear of it. Find the client that falls behind, or the machine between. The client connects again by itself.
      runbook: docs/reference/alerts.md#locksteprepliesdropped
  - alert: LockstepHeapNearlyFull
    expr: min_over_time(jvm_memory_used_bytes{area="heap"}[15m]) / on(instance, job, area) jvm_memory_max_bytes{area="heap"} > 0.85
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap.'
      description: A node without memory stops, and all nodes need the same. Give every node a larger heap, one after the other. "Memory of the nodes" in the manual says how much.
      runbook: docs/reference/alerts.md#lockstepheapnearlyfull
  - alert: LockstepGatewayHeapTooSmall
    expr: lockstep_gateway_heap_needed_bytes / on(instance, job) jvm_memory_max_bytes{area="heap"} > 0.9
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Gateway {{ $labels.instance }} needs {{ $value | humanizePercentage }} of its heap.
      description: Its read model grows with orders, accounts and markets. A gateway without memory stops, and again at each start. Raise LOCKSTEP_GATEWAY_HEAP and restart it. "Memory of the gateway" in the manual says how much.
      runbook: docs/reference/alerts.md#lockstepgatewayheaptoosmall
  - alert: LockstepLongPauses
    expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum[5m])) > 0.1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} stands still {{ $value | humanizePercentage }} of the time.'
      description: The garbage collector has too little room. Give the process a larger heap.
      runbook: docs/reference/alerts.md#locksteplongpauses
  - alert: LockstepLimitNear
    expr: lockstep_size / lockstep_size_limit > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The exchange is at {{ $value | humanizePercentage }} of its limit of {{ $labels.of }}.
      description: Beyond the limit commands are refused. Nothing else changes. See "Sizes" in the manual. Sessions and orders can be closed, the other limits are firm.
      runbook: docs/reference/alerts.md#locksteplimitnear
  - alert: LockstepFilesNearLimit
    expr: process_open_fds / process_max_fds > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} has {{ $value | humanizePercentage }} of the files it may open.'
      description: Beyond the limit it takes no connection and opens no file. Raise LimitNOFILE of its service.
      runbook: docs/reference/alerts.md#lockstepfilesnearlimit
  - alert: LockstepSnapshotOld
    expr: (lockstep_snapshot_age_seconds or time() - process_start_time_seconds) > 2 * lockstep_snapshot_interval_seconds and lockstep_snapshot_interval_seconds > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The last snapshot of {{ $labels.instance }} is {{ $value | humanizeDuration }} old, if there is any.
      description: A restart replays all commands since then, which takes the longer the older it is. Take one with "snapshot", and read the leader's log for why none was taken.
      runbook: docs/reference/alerts.md#lockstepsnapshotold
  - alert: LockstepSnapshotFailed
    expr: increase(lockstep_snapshot_failures_total[15m]) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.instance }} could not write a snapshot.'
      description: It trades on, and tries again with the next. Until then a restart replays more, and the log stays on the disk. Read its log for the reason. Make room on its disk, of which a snapshot leaves the last 128 MB to the log. Then take one with "snapshot".
      runbook: docs/reference/alerts.md#lockstepsnapshotfailed
  - alert: LockstepClockOff
    expr: abs(lockstep_clock_offset_seconds) > 1
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: The clock of {{ $labels.instance }} is {{ $value | printf "%.1f" }} s off the leader's.
      description: Signed requests and orders with an end go by the clock. Cluster time follows the leader's. See that chrony or timesyncd runs on every node. If all nodes but one have an offset, the leader's clock is wrong.
      runbook: docs/reference/alerts.md#lockstepclockoff
  - alert: LockstepCertificateExpires
    expr: lockstep_certificate_expiry_timestamp_seconds - time() < 14 * 86400
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.
      description: After that no client connects. Renew http.tls.certificate.file, and start the gateway again.
      runbook: docs/reference/alerts.md#lockstepcertificateexpires
