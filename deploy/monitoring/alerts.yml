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
      summary: Node {{ $labels.instance }} is down.
      description: With one of three nodes down, trading continues. With two down, the cluster has no quorum and trading stops. Read the end of its log. If no service manager restarts it, start it as docs/operating/cluster.md describes. If its disk is lost, start it with an empty data.dir.
      runbook: docs/reference/alerts.md#lockstepnodedown
  - alert: LockstepProcessDown
    expr: up{job=~"lockstep-(gateway|bridge)"} == 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} is down.'
      description: Without a gateway, the HTTP and WebSocket APIs are unavailable. Without the bridge, both stores lag and catch up later. Read its log with "lockstep logs", and restart it. A restart loses no data.
      runbook: docs/reference/alerts.md#lockstepprocessdown
  - alert: LockstepNotReady
    expr: last_over_time(lockstep_ready[1m]) == 0
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} is running but not ready.'
      description: The process responds, but its /readyz returns 503. Short restarts do not reset the alert. Read the reason from /readyz. After a start it may still be replaying events, which needs no action.
      runbook: docs/reference/alerts.md#lockstepnotready
  - alert: LockstepNoLeader
    expr: (count(cluster_node_role == 2) or vector(0)) == 0
    for: 15s
    labels:
      severity: critical
    annotations:
      summary: The cluster has no leader, so trading has stopped.
      description: An election normally takes less than a second. Either this one is stuck, or no node responds. Check that two nodes are running and can reach each other's UDP ports. If so, stop all three and start them together.
      runbook: docs/reference/alerts.md#lockstepnoleader
  - alert: LockstepLeaderChanges
    expr: max(increase(cluster_election_count[15m])) > 3
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The cluster has held {{ $value | printf "%.0f" }} elections in 15 minutes.
      description: Each election pauses trading, normally for less than a second. By default an election starts at once when the leader exits, after 300 ms when its host is lost, and after a second when it stalls. Look for an overloaded machine, a slow disk, long GC pauses or packet loss.
      runbook: docs/reference/alerts.md#lockstepleaderchanges
  - alert: LockstepNodeBehind
    expr: scalar(max(lockstep_event_seq)) - lockstep_event_seq > 10000
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} is {{ $value | printf "%.0f" }} events behind.
      description: A restarted node lags while it catches up. Until then, one more failure may stop trading. If the lag does not shrink, compare the machine's CPU and disk load with those of the other nodes.
      runbook: docs/reference/alerts.md#lockstepnodebehind
  - alert: LockstepNodesDiffer
    expr: max(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq))) != min(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq))) or max(increase(lockstep_differences_total[15m])) > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: The nodes' chain hashes diverge at the same eventSeq.
      description: The state machine is deterministic, so one node has faulty memory, a faulty disk or a different version. Stop taking orders. Run "lockstep verify", which names the node that differs from the other two. Stop that node, keep its data directory, and start it on another machine with an empty one.
      runbook: docs/reference/alerts.md#lockstepnodesdiffer
  - alert: LockstepNodeRepaired
    expr: lockstep_storage_repair_age_seconds < 86400 / 24
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.instance }} has repaired a damaged or lost file within the last hour.'
      description: Nothing is lost, but its disk may be failing. The damaged bytes are in the folder set-aside, unless the page cache repaired them. Search its log for "repaired", and read the kernel's log and the disk's SMART data. If it recurs, replace the disk.
      runbook: docs/reference/alerts.md#lockstepnoderepaired
  - alert: LockstepStorageDamaged
    expr: lockstep_storage_damaged_ranges > 0
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.instance }} has damaged data that no peer has repaired.'
      description: It serves no damaged frame. If a recovery needs the data, the node does not vote. Start the nodes that are down, and check that they reach each other's status ports. If the alert stays, search the node's log for "damaged", and follow docs/operating/damage.md.
      runbook: docs/reference/alerts.md#lockstepstoragedamaged
  - alert: LockstepSlowDisk
    expr: rate(archive_recorder_total_write_time[5m]) / 1e9 > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in disk writes.
      description: With the durable profile, each order waits for an fsync on a majority of nodes. This disk is nearly saturated. Give the node a dedicated disk with fast fsync. Check for other writers on the disk.
      runbook: docs/reference/alerts.md#lockstepslowdisk
  - alert: LockstepDiskFilling
    expr: predict_linear(lockstep_disk_free_bytes{folder!="aeron.dir"}[6h], 4 * 86400) < 0 and predict_linear(lockstep_disk_free_bytes[30m], 4 * 86400) < 0 and lockstep_disk_free_bytes offset 30m
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} will be full within four days.
      description: The nodes retain their log and events. A node stops when its disk is full. Enlarge the disk, or stop the process and move its directory to a larger one.
      runbook: docs/reference/alerts.md#lockstepdiskfilling
  - alert: LockstepDiskFull
    expr: lockstep_disk_free_bytes / lockstep_disk_size_bytes < 0.05
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left.
      description: A node stops when its disk is full, and all nodes fill at the same rate. Free space now by deleting files that are not the exchange's. Never delete files in a data directory.
      runbook: docs/reference/alerts.md#lockstepdiskfull
  - alert: LockstepDiskGuard
    expr: max(lockstep_disk_guard) > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: New orders are rejected, because the nodes' disks are nearly full.
      description: No majority of the nodes has more free than its reserve. Cancels, money and staff commands are still applied. Enlarge the disks, or shorten events.keep.days. Check that the bridge, the event archive and all nodes run, because purging waits for them. Trading resumes by itself.
      runbook: docs/reference/alerts.md#lockstepdiskguard
  - alert: LockstepLagLimitNear
    expr: max(lockstep_settlement_lag_seconds / (lockstep_settlement_lag_limit_seconds > 0)) > 0.75
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: Settlement lag is at {{ $value | humanizePercentage }} of its limit.
      description: Above the limit, new orders are rejected until the stores have caught up. Check the bridge and both stores with "lockstep status". To trade meanwhile, run "lockstep admin set-lag-limit".
      runbook: docs/reference/alerts.md#locksteplaglimitnear
  - alert: LockstepStoreBehind
    expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 1000
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.stage }} is {{ $value | printf "%.0f" }} events behind the exchange.'
      description: Trading continues. Kafka consumers and queries for order history see stale data. Check the store's load. The bridge works off the backlog once the store is fast enough.
      runbook: docs/reference/alerts.md#lockstepstorebehind
  - alert: LockstepStoreFarBehind
    expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 10000
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.stage }} is {{ $value | printf "%.0f" }} events behind the exchange.'
      description: The store is down, or accepts events more slowly than the exchange emits them. Read the error field of the bridge's /status. Start the store, or add capacity to it.
      runbook: docs/reference/alerts.md#lockstepstorefarbehind
  - alert: LockstepNothingStored
    expr: sum by (sink) (increase(lockstep_bridge_stored_events_total[5m])) == 0 and on() max(increase(lockstep_event_seq[5m])) > 0
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.sink }} has stored no events for minutes, although the exchange emits them.'
      description: The bridge is running, but this sink makes no progress. Read the state and error fields of the bridge's /status, then the store's log.
      runbook: docs/reference/alerts.md#lockstepnothingstored
  - alert: LockstepVerifyFailed
    expr: lockstep_verify_ok == 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: The last run of verify found a difference.
      description: A node, Kafka or the database disagrees with the others. Run "lockstep verify" again and read the lines that begin with FAIL. To rebuild a store, see docs/operating/stores.md.
      runbook: docs/reference/alerts.md#lockstepverifyfailed
  - alert: LockstepVerifyOld
    expr: time() - lockstep_verify_time_seconds > 2 * 86400
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: verify last finished {{ $value | humanizeDuration }} ago.
      description: Missing or corrupt data in a store would go unnoticed. Find out why the scheduler does not run it, or why it does not finish.
      runbook: docs/reference/alerts.md#lockstepverifyold
  - alert: LockstepVerifyMissing
    expr: absent(lockstep_verify_time_seconds) and on() min(lockstep_node_trial) == 0
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: No run of verify is reported.
      description: It has never finished, or the bridge that serves its metrics is down. Missing or corrupt data in a store would go unnoticed. Run "systemctl start lockstep-verify" on the first bridge's host, and enable lockstep-verify.timer.
      runbook: docs/reference/alerts.md#lockstepverifymissing
  - alert: LockstepExchangeClosed
    expr: max(lockstep_exchange_closed) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The exchange is closed.
      description: Orders and withdrawals are rejected. 1 means that an operator closed it, 2 that it was restored, and 3 that another site was promoted. After a restore, apply the corrections. Then run "lockstep open". Never open a site that was superseded.
      runbook: docs/reference/alerts.md#lockstepexchangeclosed
  - alert: LockstepBackupOld
    expr: time() - lockstep_backup_time_seconds > 2 * 86400
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The last backup is {{ $value | humanizeDuration }} old.
      description: If all nodes lose their disks now, all data since that backup is lost. Read "journalctl -u lockstep-backup". Check that the backup directory has free space.
      runbook: docs/reference/alerts.md#lockstepbackupold
  - alert: LockstepBackupMissing
    expr: absent(lockstep_backup_time_seconds) and on() min(lockstep_node_trial) == 0
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: No backup is reported.
      description: None has ever succeeded, or the node that serves its metrics is down. If all nodes lose their disks now, all data may be lost. Run "systemctl start lockstep-backup" on the first node's host, and schedule it as docs/operating/backup.md describes.
      runbook: docs/reference/alerts.md#lockstepbackupmissing
  - alert: LockstepFeedSilent
    expr: lockstep_feed_state{state="LIVE"} == 0 or up{job="lockstep-feed"} == 0
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: The feed {{ $labels.instance }} is down, cut off or catching up.
      description: Its readers depend on the other feed. If that one is silent too, their books are stale. Trading continues. Read its /readyz and the end of its log, and restart it if it is down. Without a checkpoint it replays all events, which needs no action. See docs/operating/feed.md.
      runbook: docs/reference/alerts.md#lockstepfeedsilent
  - alert: LockstepFeedCheckpointFailing
    expr: lockstep_feed_checkpoint_failing == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The feed {{ $labels.instance }} cannot write its checkpoints.
      description: It keeps sending, but a restart must replay all events since its last checkpoint. Read the reason in its log. Check that data.dir is writable and has free space.
      runbook: docs/reference/alerts.md#lockstepfeedcheckpointfailing
  - alert: LockstepStandbyBehind
    expr: lockstep_standby_lag_seconds > 10 or up{job="lockstep-standby"} == 0
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: The standby {{ $labels.instance }} is behind, cut off or down.
      description: If this site is lost now, everything since the standby fell behind is lost with it. Read its /readyz and the end of its log, and restart it if it is down. It catches up by itself, except in the state DIVERGED. See docs/operating/standby.md.
      runbook: docs/reference/alerts.md#lockstepstandbybehind
  - alert: LockstepOldSiteRunning
    expr: sum by (instance) (lockstep_standby_old_site_nodes) > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: '{{ $value }} nodes of the old site are running, although the standby {{ $labels.instance }} was promoted.'
      description: The standby closes the old cluster as soon as that has a leader. Until then it may trade and pay out, and afterwards it still takes deposits and cancels. The new site learns of none of this. Stop the old site's gateways, bridge and nodes, and keep their data. docs/operating/standby.md says how to list what only the old site did.
      runbook: docs/reference/alerts.md#lockstepoldsiterunning
  - alert: LockstepSinkRetrying
    expr: lockstep_bridge_state == 1
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: The bridge cannot write to {{ $labels.part }}.
      description: The store is down or slow. The bridge retries indefinitely. Start the store.
      runbook: docs/reference/alerts.md#lockstepsinkretrying
  - alert: LockstepSinkHalted
    expr: lockstep_bridge_state == 2
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: The bridge has stopped writing to {{ $labels.part }}.
      description: The store keeps refusing the bridge, belongs to another exchange, or an event does not continue the hash chain. No event was skipped. Read the error field of the bridge's /status. To rebuild the store, see docs/operating/stores.md.
      runbook: docs/reference/alerts.md#lockstepsinkhalted
  - alert: LockstepOperationsStalled
    expr: lockstep_bridge_operations_stalled_seconds > 60
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: The bridge has processed no deposits or withdrawals for {{ $value | humanizeDuration }}.
      description: Requests are queued in the topic balance.operations. None is lost, and each gets its result once the cause is fixed. Read operations.error in the bridge's /status.
      runbook: docs/reference/alerts.md#lockstepoperationsstalled
  - alert: LockstepSlowAnswers
    expr: histogram_quantile(0.5, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.01 or histogram_quantile(0.99, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.025
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Commands wait {{ $value | humanizeDuration }} for the cluster.
      description: The median round trip from gateway to cluster exceeds 10 ms, or its p99 exceeds 25 ms. With fast fsync it is a few milliseconds. Check the "Cluster" dashboard for a slow disk, and "Machine" for a saturated CPU.
      runbook: docs/reference/alerts.md#lockstepslowanswers
  - alert: LockstepOverloaded
    expr: sum by (instance) (rate(lockstep_gateway_requests_total{status="503"}[1m])) > 1
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Gateway {{ $labels.instance }} rejects {{ $value | printf "%.0f" }} requests per second because of overload.
      description: Requests arrive faster than the cluster processes them. Rejected requests have no effect. Find the address that sends them, and lower limit.weight.per.minute or limit.orders.per.10.seconds.
      runbook: docs/reference/alerts.md#lockstepoverloaded
  - alert: LockstepReadModelStale
    expr: lockstep_gateway_model_age_seconds > 5
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: The read model of gateway {{ $labels.instance }} is {{ $value | humanizeDuration }} old.
      description: The gateway receives events too slowly or not at all, so its clients read stale data. Check that the gateway can reach a node's archive port.
      runbook: docs/reference/alerts.md#lockstepreadmodelstale
  - alert: LockstepReadModelGap
    expr: lockstep_gateway_version_gaps_total > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: Gateway {{ $labels.instance }} has missed balance changes.
      description: The balances that it shows may be wrong. Funds are safe, because the cluster checks its own balances. Restart the gateway, which rebuilds its read model. Report the bug with the gateway's log.
      runbook: docs/reference/alerts.md#lockstepreadmodelgap
  - alert: LockstepApiKeysUnreadable
    expr: lockstep_gateway_unreadable_api_keys > 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: Gateway {{ $labels.instance }} cannot open some API keys.
      description: It lacks their sealing key. It answers them with 503, unless its own key file has them. Give all gateways the same entries in sealing.keys, and restart them.
      runbook: docs/reference/alerts.md#lockstepapikeysunreadable
  - alert: LockstepReplayWindowShort
    expr: increase(lockstep_gateway_report_journal_losses_total[5m]) > 0 or (lockstep_gateway_report_journal_losses_total > 0 unless lockstep_gateway_report_journal_losses_total offset 5m)
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: Gateway {{ $labels.instance }} has lost reports that clients may ask for.
      description: A client that asks for a lost execution report gets a reject, and must start from a snapshot. Trading and settlement are not affected. Read the cause in the gateway's log. If space is short, give reports.dir a larger disk, or raise reports.max.bytes.
      runbook: docs/reference/alerts.md#lockstepreplaywindowshort
  - alert: LockstepErrors
    expr: increase(lockstep_errors_total[5m]) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} has logged an error.
      description: Nodes log errors only for internal faults, not for bad requests. Read the node's log.
      runbook: docs/reference/alerts.md#locksteperrors
  - alert: LockstepRepliesDropped
    expr: increase(lockstep_dropped_replies_total[5m]) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} has closed the session of a slow client.
      description: 32 MB of replies were queued for an SBE client. Its commands were applied, but the replies were dropped. Find the slow client or network path. The client reconnects automatically.
      runbook: docs/reference/alerts.md#locksteprepliesdropped
  - alert: LockstepCommandsForged
    expr: increase(lockstep_proof_failures_total[5m]) > 0
    for: 0m
    labels:
      severity: critical
    annotations:
      summary: Node {{ $labels.instance }} has dropped commands whose proof of sender was {{ $labels.reason }}.
      description: Somebody sends commands in another client's session, or a client's own implementation of the proof is wrong. None of them was applied. The same host can still close sessions, and act in those without proof. Find the sender with a packet capture on the leader's ingress port, and block it. If lockstep_sessions_without_proof is above 0, check the audit trail and the orders of those clients.
      runbook: docs/reference/alerts.md#lockstepcommandsforged
  - alert: LockstepHeapNearlyFull
    expr: min_over_time(jvm_memory_used_bytes{area="heap"}[15m]) / on(instance, job, area) jvm_memory_max_bytes{area="heap"} > 0.85
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap.'
      description: A node that runs out of memory stops, and all nodes need the same amount. Restart the nodes one at a time with a larger heap. See docs/operating/sizing.md.
      runbook: docs/reference/alerts.md#lockstepheapnearlyfull
  - alert: LockstepGatewayHeapTooSmall
    expr: lockstep_gateway_heap_needed_bytes / on(instance, job) jvm_memory_max_bytes{area="heap"} > 0.9
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Gateway {{ $labels.instance }} needs {{ $value | humanizePercentage }} of its heap.
      description: The read model grows with orders, accounts and markets. A gateway that runs out of memory stops, and does so again at every restart. Raise LOCKSTEP_GATEWAY_HEAP and restart the gateway. See docs/operating/sizing.md.
      runbook: docs/reference/alerts.md#lockstepgatewayheaptoosmall
  - alert: LockstepLongPauses
    expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum[5m])) > 0.1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in GC pauses.'
      description: The heap has too little free space. Give the process a larger heap.
      runbook: docs/reference/alerts.md#locksteplongpauses
  - alert: LockstepLimitNear
    expr: lockstep_size / lockstep_size_limit > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The exchange is at {{ $value | humanizePercentage }} of its limit of {{ $labels.of }}.
      description: Commands that would exceed the limit are rejected. All others are unaffected. See docs/reference/limits.md. Sessions and orders can be closed to free capacity. For transfers, run "lockstep admin set-transfer-capacity". The units of an asset fall with its withdrawals. Usage of the other limits cannot be reduced.
      runbook: docs/reference/alerts.md#locksteplimitnear
  - alert: LockstepFilesNearLimit
    expr: process_open_fds / process_max_fds > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors.'
      description: At the limit the process can neither accept connections nor open files. Raise LimitNOFILE in its systemd unit.
      runbook: docs/reference/alerts.md#lockstepfilesnearlimit
  - alert: LockstepSnapshotOld
    expr: (lockstep_snapshot_age_seconds or lockstep_replay_age_seconds) > 2 * lockstep_snapshot_interval_seconds and lockstep_snapshot_interval_seconds > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: Node {{ $labels.instance }} has taken no snapshot for {{ $value | humanizeDuration }}.
      description: A restart replays the log since the last snapshot, so recovery time is growing. Run "lockstep snapshot", and look in the leader's log for the reason why none was taken.
      runbook: docs/reference/alerts.md#lockstepsnapshotold
  - alert: LockstepSnapshotFailed
    expr: increase(lockstep_snapshot_failures_total[15m]) > 0
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.instance }} could not write a snapshot.'
      description: 'Trading continues, and the node retries at the next snapshot. Until then a restart replays more, and the log is not purged. Read its log for the reason. Free disk space: a snapshot leaves the last 128 MB to the log. Then run "lockstep snapshot".'
      runbook: docs/reference/alerts.md#lockstepsnapshotfailed
  - alert: LockstepEventArchiveStalled
    expr: lockstep_event_archive_stalled_seconds > 60 or lockstep_event_archive_lag_bytes > 1e9
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.instance }} cannot keep the event archive up to date.'
      description: The store is full, slow, hung or not mounted, or a file in it is damaged. Trading continues. The node deletes no events that the archive lacks, so its disk fills. Read the node's log for the reason, and repair the store. Move a damaged file out of the folder; the node writes it again. Then run "lockstep archive check".
      runbook: docs/reference/alerts.md#lockstepeventarchivestalled
  - alert: LockstepHistoryFetchStalled
    expr: lockstep_history_missing_bytes > 0 and changes(lockstep_history_missing_bytes[10m]) == 0
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.instance }} lacks older events, and fetches none.'
      description: It was replaced, restored or seeded from a snapshot, and no source has its next segment. Trading continues. If every node lacks those events, no backup succeeds. Read its log for "retrying the fetch of older events". Start a node that has them, mount the event archive, or link a backup as the log says.
      runbook: docs/reference/alerts.md#lockstephistoryfetchstalled
  - alert: LockstepClockOff
    expr: abs(lockstep_clock_offset_seconds) > 1
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: The clock of {{ $labels.instance }} is {{ $value | printf "%.1f" }} s off cluster time.
      description: Signed requests and order expiry depend on the clock. Cluster time follows the majority's clocks, and a node that is 5 s off does not lead. Check that chrony or timesyncd runs on every node. If all nodes have the same negative offset, a majority was ahead; see "Clocks" in docs/operating/cluster.md.
      runbook: docs/reference/alerts.md#lockstepclockoff
  - alert: LockstepUnsafeDefault
    expr: max by (name, value) (lockstep_unsafe_default) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The unsafe default {{ $labels.name }}={{ $labels.value }} is in force.
      description: The exchange keeps a default or the feature level of an earlier release, so that its programs keep working. Run "lockstep status", which names the risk, and change the default as docs/operating/defaults.md describes. If your customers still need it, silence the alert for that name.
      runbook: docs/reference/alerts.md#lockstepunsafedefault
  - alert: LockstepCertificateExpires
    expr: lockstep_certificate_expiry_timestamp_seconds - time() < 14 * 86400
    for: 0m
    labels:
      severity: warning
    annotations:
      summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.
      description: Once it has expired, clients cannot connect over TLS. Renew the certificate and key files, which needs no restart. If you have, the log of the process says why it rejects them.
      runbook: docs/reference/alerts.md#lockstepcertificateexpires
