# alerts.yml, the dashboards and docs/reference/alerts.md are generated from this file. After a change, run
#   mvn -pl deploy/system-tests -am test -Dtest=MonitoringTest -Dsurefire.failIfNoSpecifiedTests=false -Dmanual.tables=write
alerts:

- name: LockstepNodeDown
  severity: critical
  for: 1m
  expr: up{job="lockstep-node"} == 0
  summary: Node {{ $labels.instance }} is down.
  meaning: With one of three nodes down, trading continues. With two down, the cluster has no quorum and trading stops.
  action: >-
    Read the end of its log. If no service manager restarts it, start it as docs/operating/cluster.md describes. If its
    disk is lost, start it with an empty data.dir.

- name: LockstepProcessDown
  severity: critical
  for: 1m
  expr: up{job=~"lockstep-(gateway|bridge)"} == 0
  summary: "{{ $labels.job }} {{ $labels.instance }} is down."
  meaning: >-
    Without a gateway, the HTTP and WebSocket APIs are unavailable. Without the bridge, both stores lag and catch up
    later.
  action: Read its log with "lockstep logs", and restart it. A restart loses no data.

- name: LockstepNotReady
  severity: critical
  for: 2m
  expr: last_over_time(lockstep_ready[1m]) == 0
  summary: "{{ $labels.job }} {{ $labels.instance }} is running but not ready."
  meaning: The process responds, but its /readyz returns 503. Short restarts do not reset the alert.
  action: Read the reason from /readyz. After a start it may still be replaying events, which needs no action.

- name: LockstepNoLeader
  severity: critical
  for: 15s
  expr: (count(cluster_node_role == 2) or vector(0)) == 0
  summary: The cluster has no leader, so trading has stopped.
  meaning: An election normally takes less than a second. Either this one is stuck, or no node responds.
  action: >-
    Check that two nodes are running and can reach each other's UDP ports. If so, stop all three and start them
    together.

- name: LockstepLeaderChanges
  severity: warning
  for: 0m
  expr: max(increase(cluster_election_count[15m])) > 3
  summary: The cluster has held {{ $value | printf "%.0f" }} elections in 15 minutes.
  meaning: >-
    Each election pauses trading, normally for less than a second. By default an election starts at once when the
    leader exits, after 300 ms when its host is lost, and after a second when it stalls.
  action: Look for an overloaded machine, a slow disk, long GC pauses or packet loss.

- name: LockstepNodeBehind
  severity: warning
  for: 1m
  expr: scalar(max(lockstep_event_seq)) - lockstep_event_seq > 10000
  summary: Node {{ $labels.instance }} is {{ $value | printf "%.0f" }} events behind.
  meaning: A restarted node lags while it catches up. Until then, one more failure may stop trading.
  action: If the lag does not shrink, compare the machine's CPU and disk load with those of the other nodes.

- name: LockstepNodesDiffer
  severity: critical
  for: 0m
  expr: >-
    max(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq)))
    != min(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq)))
    or max(increase(lockstep_differences_total[15m])) > 0
  summary: The nodes' chain hashes diverge at the same eventSeq.
  meaning: The state machine is deterministic, so one node has faulty memory, a faulty disk or a different version.
  action: >-
    Stop taking orders. Run "lockstep verify", which names the node that differs from the other two. Stop that node, keep its
    data directory, and start it on another machine with an empty one.

- name: LockstepNodeRepaired
  severity: warning
  for: 0m
  expr: lockstep_storage_repair_age_seconds < 86400 / 24
  summary: "{{ $labels.instance }} has repaired a damaged or lost file within the last hour."
  meaning: >-
    Nothing is lost, but its disk may be failing.
    The damaged bytes are in the folder set-aside, unless the page cache repaired them.
  action: >-
    Search its log for "repaired", and read the kernel's log and the disk's SMART data. If it recurs, replace the disk.

- name: LockstepStorageDamaged
  severity: critical
  for: 2m
  expr: lockstep_storage_damaged_ranges > 0
  summary: "{{ $labels.instance }} has damaged data that no peer has repaired."
  meaning: It serves no damaged frame. If a recovery needs the data, the node does not vote.
  action: >-
    Start the nodes that are down, and check that they reach each other's status ports. If the alert stays, search
    the node's log for "damaged", and follow docs/operating/damage.md.

- name: LockstepSlowDisk
  severity: warning
  for: 5m
  expr: rate(archive_recorder_total_write_time[5m]) / 1e9 > 0.8
  summary: Node {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in disk writes.
  meaning: >-
    With the durable profile, each order waits for an fsync on a majority of nodes. This disk is nearly saturated.
  action: Give the node a dedicated disk with fast fsync. Check for other writers on the disk.

- name: LockstepDiskFilling
  severity: warning
  for: 5m
  expr: >-
    predict_linear(lockstep_disk_free_bytes{folder!="aeron.dir"}[6h], 4 * 86400) < 0
    and predict_linear(lockstep_disk_free_bytes[30m], 4 * 86400) < 0
    and lockstep_disk_free_bytes offset 30m
  summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} will be full within four days.
  meaning: The nodes retain their log and events. A node stops when its disk is full.
  action: Enlarge the disk, or stop the process and move its directory to a larger one.

- name: LockstepDiskFull
  severity: critical
  for: 1m
  expr: lockstep_disk_free_bytes / lockstep_disk_size_bytes < 0.05
  summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left.
  meaning: A node stops when its disk is full, and all nodes fill at the same rate.
  action: Free space now by deleting files that are not the exchange's. Never delete files in a data directory.

- name: LockstepDiskGuard
  severity: critical
  for: 0m
  expr: max(lockstep_disk_guard) > 0
  summary: New orders are rejected, because the nodes' disks are nearly full.
  meaning: No majority of the nodes has more free than its reserve. Cancels, money and staff commands are still applied.
  action: >-
    Enlarge the disks, or shorten events.keep.days. Check that the bridge, the event archive and all nodes run, because
    purging waits for them. Trading resumes by itself.

- name: LockstepLagLimitNear
  severity: critical
  for: 0m
  expr: max(lockstep_settlement_lag_seconds / (lockstep_settlement_lag_limit_seconds > 0)) > 0.75
  summary: Settlement lag is at {{ $value | humanizePercentage }} of its limit.
  meaning: Above the limit, new orders are rejected until the stores have caught up.
  action: Check the bridge and both stores with "lockstep status". To trade meanwhile, run "lockstep admin set-lag-limit".

- name: LockstepStoreBehind
  severity: warning
  for: 1m
  expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 1000
  summary: "{{ $labels.stage }} is {{ $value | printf \"%.0f\" }} events behind the exchange."
  meaning: Trading continues. Kafka consumers and queries for order history see stale data.
  action: Check the store's load. The bridge works off the backlog once the store is fast enough.

- name: LockstepStoreFarBehind
  severity: critical
  for: 1m
  expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 10000
  summary: "{{ $labels.stage }} is {{ $value | printf \"%.0f\" }} events behind the exchange."
  meaning: The store is down, or accepts events more slowly than the exchange emits them.
  action: Read the error field of the bridge's /status. Start the store, or add capacity to it.

- name: LockstepNothingStored
  severity: critical
  for: 5m
  expr: >-
    sum by (sink) (increase(lockstep_bridge_stored_events_total[5m])) == 0
    and on() max(increase(lockstep_event_seq[5m])) > 0
  summary: "{{ $labels.sink }} has stored no events for minutes, although the exchange emits them."
  meaning: The bridge is running, but this sink makes no progress.
  action: Read the state and error fields of the bridge's /status, then the store's log.

- name: LockstepVerifyFailed
  severity: critical
  for: 0m
  expr: lockstep_verify_ok == 0
  summary: The last run of verify found a difference.
  meaning: A node, Kafka or the database disagrees with the others.
  action: Run "lockstep verify" again and read the lines that begin with FAIL. To rebuild a store, see docs/operating/stores.md.

- name: LockstepVerifyOld
  severity: warning
  for: 0m
  expr: time() - lockstep_verify_time_seconds > 2 * 86400
  summary: verify last finished {{ $value | humanizeDuration }} ago.
  meaning: Missing or corrupt data in a store would go unnoticed.
  action: Find out why the scheduler does not run it, or why it does not finish.

- name: LockstepVerifyMissing
  severity: warning
  for: 30m
  expr: absent(lockstep_verify_time_seconds) and on() min(lockstep_node_trial) == 0
  summary: No run of verify is reported.
  meaning: It has never finished, or the bridge that serves its metrics is down. Missing or corrupt data in a store would go unnoticed.
  action: Run "systemctl start lockstep-verify" on the first bridge's host, and enable lockstep-verify.timer.

- name: LockstepExchangeClosed
  severity: warning
  for: 0m
  expr: max(lockstep_exchange_closed) > 0
  summary: The exchange is closed.
  meaning: Orders and withdrawals are rejected. 1 means that an operator closed it, 2 that it was restored, and 3 that another site was promoted.
  action: After a restore, apply the corrections. Then run "lockstep open". Never open a site that was superseded.

- name: LockstepBackupOld
  severity: warning
  for: 0m
  expr: time() - lockstep_backup_time_seconds > 2 * 86400
  summary: The last backup is {{ $value | humanizeDuration }} old.
  meaning: If all nodes lose their disks now, all data since that backup is lost.
  action: Read "journalctl -u lockstep-backup". Check that the backup directory has free space.

- name: LockstepBackupMissing
  severity: warning
  for: 30m
  expr: absent(lockstep_backup_time_seconds) and on() min(lockstep_node_trial) == 0
  summary: No backup is reported.
  meaning: None has ever succeeded, or the node that serves its metrics is down. If all nodes lose their disks now, all data may be lost.
  action: Run "systemctl start lockstep-backup" on the first node's host, and schedule it as docs/operating/backup.md describes.

- name: LockstepFeedSilent
  severity: warning
  for: 2m
  expr: lockstep_feed_state{state="LIVE"} == 0 or up{job="lockstep-feed"} == 0
  summary: The feed {{ $labels.instance }} is down, cut off or catching up.
  meaning: Its readers depend on the other feed. If that one is silent too, their books are stale. Trading continues.
  action: >-
    Read its /readyz and the end of its log, and restart it if it is down. Without a checkpoint it replays all events,
    which needs no action. See docs/operating/feed.md.

- name: LockstepFeedCheckpointFailing
  severity: warning
  for: 5m
  expr: lockstep_feed_checkpoint_failing == 1
  summary: The feed {{ $labels.instance }} cannot write its checkpoints.
  meaning: It keeps sending, but a restart must replay all events since its last checkpoint.
  action: Read the reason in its log. Check that data.dir is writable and has free space.

- name: LockstepStandbyBehind
  severity: warning
  for: 1m
  expr: lockstep_standby_lag_seconds > 10 or up{job="lockstep-standby"} == 0
  summary: The standby {{ $labels.instance }} is behind, cut off or down.
  meaning: If this site is lost now, everything since the standby fell behind is lost with it.
  action: >-
    Read its /readyz and the end of its log, and restart it if it is down. It catches up by itself, except in the state
    DIVERGED. See docs/operating/standby.md.

- name: LockstepOldSiteRunning
  severity: critical
  for: 0m
  expr: sum by (instance) (lockstep_standby_old_site_nodes) > 0
  summary: "{{ $value }} nodes of the old site are running, although the standby {{ $labels.instance }} was promoted."
  meaning: >-
    The standby closes the old cluster as soon as that has a leader. Until then it may trade and pay out, and afterwards
    it still takes deposits and cancels. The new site learns of none of this.
  action: >-
    Stop the old site's gateways, bridge and nodes, and keep their data. docs/operating/standby.md says how to list
    what only the old site did.

- name: LockstepSinkRetrying
  severity: warning
  for: 2m
  expr: lockstep_bridge_state == 1
  summary: The bridge cannot write to {{ $labels.part }}.
  meaning: The store is down or slow. The bridge retries indefinitely.
  action: Start the store.

- name: LockstepSinkHalted
  severity: critical
  for: 0m
  expr: lockstep_bridge_state == 2
  summary: The bridge has stopped writing to {{ $labels.part }}.
  meaning: The store keeps refusing the bridge, belongs to another exchange, or an event does not continue the hash chain. No event was skipped.
  action: Read the error field of the bridge's /status. To rebuild the store, see docs/operating/stores.md.

- name: LockstepOperationsStalled
  severity: critical
  for: 1m
  expr: lockstep_bridge_operations_stalled_seconds > 60
  summary: The bridge has processed no deposits or withdrawals for {{ $value | humanizeDuration }}.
  meaning: >-
    Requests are queued in the topic balance.operations. None is lost, and each gets its result once the cause is fixed.
  action: Read operations.error in the bridge's /status.

- name: LockstepSlowAnswers
  severity: warning
  for: 5m
  # The rate window is shorter than "for", so that one slow minute does not fire the alert. When all processes share two
  # cores and one disk, a healthy p99 is up to 20 ms.
  expr: >-
    histogram_quantile(0.5, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.01
    or histogram_quantile(0.99, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.025
  summary: Commands wait {{ $value | humanizeDuration }} for the cluster.
  meaning: >-
    The median round trip from gateway to cluster exceeds 10 ms, or its p99 exceeds 25 ms. With fast fsync it is a few
    milliseconds.
  action: Check the "Cluster" dashboard for a slow disk, and "Machine" for a saturated CPU.

- name: LockstepOverloaded
  severity: warning
  for: 1m
  expr: sum by (instance) (rate(lockstep_gateway_requests_total{status="503"}[1m])) > 1
  summary: Gateway {{ $labels.instance }} rejects {{ $value | printf "%.0f" }} requests per second because of overload.
  meaning: Requests arrive faster than the cluster processes them. Rejected requests have no effect.
  action: Find the address that sends them, and lower limit.weight.per.minute or limit.orders.per.10.seconds.

- name: LockstepReadModelStale
  severity: warning
  for: 1m
  expr: lockstep_gateway_model_age_seconds > 5
  summary: The read model of gateway {{ $labels.instance }} is {{ $value | humanizeDuration }} old.
  meaning: The gateway receives events too slowly or not at all, so its clients read stale data.
  action: Check that the gateway can reach a node's archive port.

- name: LockstepReadModelGap
  severity: critical
  for: 0m
  expr: lockstep_gateway_version_gaps_total > 0
  summary: Gateway {{ $labels.instance }} has missed balance changes.
  meaning: The balances that it shows may be wrong. Funds are safe, because the cluster checks its own balances.
  action: Restart the gateway, which rebuilds its read model. Report the bug with the gateway's log.

- name: LockstepApiKeysUnreadable
  severity: critical
  for: 1m
  expr: lockstep_gateway_unreadable_api_keys > 0
  summary: Gateway {{ $labels.instance }} cannot open some API keys.
  meaning: It lacks their sealing key. It answers them with 503, unless its own key file has them.
  action: Give all gateways the same entries in sealing.keys, and restart them.

- name: LockstepReplayWindowShort
  severity: warning
  for: 0m
  expr: increase(lockstep_gateway_report_journal_losses_total[5m]) > 0 or (lockstep_gateway_report_journal_losses_total > 0 unless lockstep_gateway_report_journal_losses_total offset 5m)
  summary: Gateway {{ $labels.instance }} has lost reports that clients may ask for.
  meaning: A client that asks for a lost execution report gets a reject, and must start from a snapshot. Trading and settlement are not affected.
  action: Read the cause in the gateway's log. If space is short, give reports.dir a larger disk, or raise reports.max.bytes.

- name: LockstepErrors
  severity: warning
  for: 0m
  expr: increase(lockstep_errors_total[5m]) > 0
  summary: Node {{ $labels.instance }} has logged an error.
  meaning: Nodes log errors only for internal faults, not for bad requests.
  action: Read the node's log.

- name: LockstepRepliesDropped
  severity: warning
  for: 0m
  expr: increase(lockstep_dropped_replies_total[5m]) > 0
  summary: Node {{ $labels.instance }} has closed the session of a slow client.
  meaning: 32 MB of replies were queued for an SBE client. Its commands were applied, but the replies were dropped.
  action: Find the slow client or network path. The client reconnects automatically.

- name: LockstepCommandsForged
  severity: critical
  for: 0m
  expr: increase(lockstep_proof_failures_total[5m]) > 0
  summary: Node {{ $labels.instance }} has dropped commands whose proof of sender was {{ $labels.reason }}.
  meaning: >-
    Somebody sends commands in another client's session, or a client's own implementation of the proof is wrong. None of
    them was applied. The same host can still close sessions, and act in those without proof.
  action: >-
    Find the sender with a packet capture on the leader's ingress port, and block it. If lockstep_sessions_without_proof
    is above 0, check the audit trail and the orders of those clients.

- name: LockstepHeapNearlyFull
  severity: warning
  for: 5m
  expr: >-
    min_over_time(jvm_memory_used_bytes{area="heap"}[15m]) / on(instance, job, area) jvm_memory_max_bytes{area="heap"}
    > 0.85
  summary: "{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap."
  meaning: A node that runs out of memory stops, and all nodes need the same amount.
  action: Restart the nodes one at a time with a larger heap. See docs/operating/sizing.md.

- name: LockstepGatewayHeapTooSmall
  severity: warning
  for: 1m
  expr: lockstep_gateway_heap_needed_bytes / on(instance, job) jvm_memory_max_bytes{area="heap"} > 0.9
  summary: Gateway {{ $labels.instance }} needs {{ $value | humanizePercentage }} of its heap.
  meaning: >-
    The read model grows with orders, accounts and markets. A gateway that runs out of memory stops, and does so again
    at every restart.
  action: Raise LOCKSTEP_GATEWAY_HEAP and restart the gateway. See docs/operating/sizing.md.

- name: LockstepLongPauses
  severity: warning
  for: 5m
  expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum[5m])) > 0.1
  summary: "{{ $labels.job }} {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in GC pauses."
  meaning: The heap has too little free space.
  action: Give the process a larger heap.

- name: LockstepLimitNear
  severity: warning
  for: 5m
  expr: lockstep_size / lockstep_size_limit > 0.8
  summary: The exchange is at {{ $value | humanizePercentage }} of its limit of {{ $labels.of }}.
  meaning: Commands that would exceed the limit are rejected. All others are unaffected.
  action: >-
    See docs/reference/limits.md. Sessions and orders can be closed to free capacity. For transfers, run
    "lockstep admin set-transfer-capacity". The units of an asset fall with its withdrawals. Usage of the other limits cannot be reduced.

- name: LockstepFilesNearLimit
  severity: warning
  for: 5m
  expr: process_open_fds / process_max_fds > 0.8
  summary: "{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors."
  meaning: At the limit the process can neither accept connections nor open files.
  action: Raise LimitNOFILE in its systemd unit.

- name: LockstepSnapshotOld
  severity: warning
  for: 10m
  expr: >-
    (lockstep_snapshot_age_seconds or lockstep_replay_age_seconds) > 2 * lockstep_snapshot_interval_seconds
    and lockstep_snapshot_interval_seconds > 0
  summary: Node {{ $labels.instance }} has taken no snapshot for {{ $value | humanizeDuration }}.
  meaning: A restart replays the log since the last snapshot, so recovery time is growing.
  action: Run "lockstep snapshot", and look in the leader's log for the reason why none was taken.

- name: LockstepSnapshotFailed
  severity: warning
  for: 0m
  expr: increase(lockstep_snapshot_failures_total[15m]) > 0
  summary: "{{ $labels.instance }} could not write a snapshot."
  meaning: >-
    Trading continues, and the node retries at the next snapshot. Until then a restart replays more, and the log is not
    purged.
  action: >-
    Read its log for the reason. Free disk space: a snapshot leaves the last 128 MB to the log. Then run "lockstep snapshot".

- name: LockstepEventArchiveStalled
  severity: warning
  for: 5m
  expr: lockstep_event_archive_stalled_seconds > 60 or lockstep_event_archive_lag_bytes > 1e9
  summary: "{{ $labels.instance }} cannot keep the event archive up to date."
  meaning: >-
    The store is full, slow, hung or not mounted, or a file in it is damaged. Trading continues. The node deletes no
    events that the archive lacks, so its disk fills.
  action: >-
    Read the node's log for the reason, and repair the store. Move a damaged file out of the folder; the node writes it
    again. Then run "lockstep archive check".

- name: LockstepHistoryFetchStalled
  severity: warning
  for: 5m
  expr: lockstep_history_missing_bytes > 0 and changes(lockstep_history_missing_bytes[10m]) == 0
  summary: "{{ $labels.instance }} lacks older events, and fetches none."
  meaning: >-
    It was replaced, restored or seeded from a snapshot, and no source has its next segment. Trading continues. If every
    node lacks those events, no backup succeeds.
  action: >-
    Read its log for "retrying the fetch of older events". Start a node that has them, mount the event archive, or link a
    backup as the log says.

- name: LockstepClockOff
  severity: warning
  for: 2m
  expr: abs(lockstep_clock_offset_seconds) > 1
  summary: The clock of {{ $labels.instance }} is {{ $value | printf "%.1f" }} s off cluster time.
  meaning: Signed requests and order expiry depend on the clock. Cluster time follows the majority's clocks, and a node that is 5 s off does not lead.
  action: >-
    Check that chrony or timesyncd runs on every node. If all nodes have the same negative offset, a majority was ahead; see "Clocks" in docs/operating/cluster.md.

- name: LockstepUnsafeDefault
  severity: warning
  for: 10m
  expr: max by (name, value) (lockstep_unsafe_default) > 0
  summary: The unsafe default {{ $labels.name }}={{ $labels.value }} is in force.
  meaning: The exchange keeps a default or the feature level of an earlier release, so that its programs keep working.
  action: >-
    Run "lockstep status", which names the risk, and change the default as docs/operating/defaults.md describes. If your
    customers still need it, silence the alert for that name.

- name: LockstepCertificateExpires
  severity: warning
  for: 0m
  expr: lockstep_certificate_expiry_timestamp_seconds - time() < 14 * 86400
  summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.
  meaning: Once it has expired, clients cannot connect over TLS.
  action: Renew the certificate and key files, which needs no restart. If you have, the log of the process says why it rejects them.

dashboards:

- name: overview
  title: Overview
  panels:
  - {title: Ready, type: stat, expr: 'lockstep_ready', legend: '{{job}} {{instance}}'}
  - {title: Leaders, type: stat, expr: 'count(cluster_node_role == 2) or vector(0)', legend: leaders}
  - {title: Alerts, type: stat, expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', legend: firing}
  - {title: Open orders, type: stat, expr: 'max(lockstep_size{of="open_orders"})', legend: open orders}
  - title: Orders and trades
    unit: ops
    series:
    - {expr: 'max(rate(lockstep_orders_total[1m]))', legend: orders}
    - {expr: 'max(rate(lockstep_trades_total[1m]))', legend: trades}
    - {expr: 'max(rate(lockstep_orders_cancelled_total[1m]))', legend: cancelled}
  - title: Rejects by code
    unit: ops
    expr: max by (code) (rate(lockstep_refusals_total[1m]))
    legend: '{{code}}'
  - title: Cluster round trip
    unit: s
    series:
    - expr: histogram_quantile(0.5, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[1m])))
      legend: p50
    - expr: histogram_quantile(0.99, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[1m])))
      legend: p99
  - title: Store lag in events
    unit: short
    expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"})
    legend: '{{stage}}'

- name: cluster
  title: Cluster
  panels:
  - {title: 'Role (0 follower, 1 candidate, 2 leader)', expr: cluster_node_role, legend: '{{instance}}'}
  - {title: Leadership term, expr: cluster_leadership_term_id, legend: '{{instance}}'}
  - {title: Log throughput, unit: Bps, expr: 'rate(cluster_commit_position[1m])', legend: '{{instance}}'}
  - title: Node lag in events
    expr: scalar(max(lockstep_event_seq)) - lockstep_event_seq
    legend: '{{instance}}'
  - title: Time in disk writes
    unit: percentunit
    expr: rate(archive_recorder_total_write_time[1m]) / 1e9
    legend: '{{instance}}'
  - title: Longest disk write since start
    unit: ns
    expr: archive_recorder_max_write_time
    legend: '{{instance}}'
  - title: Longest duty cycle since start
    unit: ns
    series:
    - {expr: cluster_max_cycle_time, legend: 'consensus {{instance}}'}
    - {expr: cluster_clustered_service_max_cycle_time, legend: 'exchange {{instance}}'}
  - {title: Age of the last snapshot, unit: s, expr: lockstep_snapshot_age_seconds, legend: '{{instance}}'}
  - {title: Usage of each limit, unit: percentunit, expr: 'max by (of) (lockstep_size / lockstep_size_limit)', legend: '{{of}}'}
  - {title: Clock offset from cluster time, unit: s, expr: lockstep_clock_offset_seconds, legend: '{{instance}}'}
  - title: NAKs sent
    unit: ops
    expr: rate(driver_nak_messages_sent[1m])
    legend: '{{job}} {{instance}}'
  - title: Errors and dropped messages
    unit: ops
    series:
    - {expr: 'rate(lockstep_errors_total[1m])', legend: 'errors {{instance}}'}
    - {expr: 'rate(lockstep_dropped_replies_total[1m])', legend: 'dropped {{instance}}'}
    - {expr: 'rate(lockstep_proof_failures_total[1m])', legend: 'proof {{reason}} {{instance}}'}

- name: settlement
  title: Settlement
  panels:
  - {title: 'State (0 running, 1 retrying, 2 halted, 3 standby, 4 paused)', expr: lockstep_bridge_state, legend: '{{part}}'}
  - title: Lag in events
    expr: scalar(max(lockstep_event_seq)) - lockstep_bridge_event_seq
    legend: '{{stage}}'
  - {title: Events stored, unit: ops, expr: 'rate(lockstep_bridge_stored_events_total[1m])', legend: '{{sink}}'}
  - title: Events per batch
    expr: rate(lockstep_bridge_stored_events_total[1m]) / rate(lockstep_bridge_batches_total[1m])
    legend: '{{sink}}'
  - title: Event age on arrival, p99
    unit: s
    expr: histogram_quantile(0.99, sum by (le, stage) (rate(lockstep_bridge_event_age_seconds_bucket[1m])))
    legend: '{{stage}}'
  - {title: Deposits and withdrawals, unit: ops, expr: 'rate(lockstep_bridge_operations_total[1m])', legend: '{{result}}'}
  - {title: Pending deposits and withdrawals, expr: lockstep_bridge_operations_waiting, legend: '{{instance}}'}
  - {title: Time since the last event, unit: s, expr: lockstep_bridge_silence_seconds, legend: silence}
  - title: Settlement lag, as a share of its limit
    unit: percentunit
    expr: max(lockstep_settlement_lag_seconds / (lockstep_settlement_lag_limit_seconds > 0))
    legend: lag
  - {title: Journal on disk, unit: bytes, expr: lockstep_bridge_journal_bytes, legend: '{{instance}}'}

- name: gateway
  title: Gateway
  panels:
  - title: Requests by status
    unit: reqps
    expr: sum by (status) (rate(lockstep_gateway_requests_total[1m]))
    legend: '{{status}}'
  - title: Busiest routes
    unit: reqps
    expr: topk(10, sum by (route) (rate(lockstep_gateway_requests_total[1m])))
    legend: '{{route}}'
  - title: Response time, p99
    unit: s
    expr: histogram_quantile(0.99, sum by (le, kind) (rate(lockstep_gateway_request_seconds_bucket[1m])))
    legend: '{{kind}}'
  - title: Response time, p50
    unit: s
    expr: histogram_quantile(0.5, sum by (le, kind) (rate(lockstep_gateway_request_seconds_bucket[1m])))
    legend: '{{kind}}'
  - title: Requests in flight
    series:
    - {expr: lockstep_gateway_in_flight, legend: 'in flight {{instance}}'}
    - {expr: lockstep_gateway_in_flight_limit, legend: 'limit {{instance}}'}
  - {title: WebSocket connections, expr: lockstep_gateway_websockets, legend: '{{instance}}'}
  - {title: Age of the read model, unit: s, expr: lockstep_gateway_model_age_seconds, legend: '{{instance}}'}

- name: feed
  title: Feed
  panels:
  - {title: Live, type: stat, expr: 'lockstep_feed_state{state="LIVE"}', legend: '{{instance}}'}
  - {title: Packets, unit: short, expr: 'rate(lockstep_feed_packets_total[1m])', legend: '{{instance}}'}
  - {title: Orders in the books, expr: lockstep_feed_orders, legend: '{{instance}}'}
  - {title: WebSocket connections, expr: lockstep_feed_websockets, legend: '{{instance}}'}
  - title: Slow readers
    series:
    - {expr: 'rate(lockstep_feed_dropped_packets_total[1m])', legend: 'dropped packets {{instance}}'}
    - {expr: 'rate(lockstep_feed_slow_websockets_total[1m])', legend: 'disconnected WebSockets {{instance}}'}
  - title: Pause for a snapshot or a checkpoint, p99
    unit: s
    expr: histogram_quantile(0.99, sum by (le, instance) (rate(lockstep_feed_copy_seconds_bucket[5m])))
    legend: '{{instance}}'

- name: machine
  title: Machine
  panels:
  - {title: CPU, unit: short, expr: 'rate(process_cpu_seconds_total[1m])', legend: '{{job}} {{instance}}'}
  - {title: Memory, unit: bytes, expr: process_resident_memory_bytes, legend: '{{job}} {{instance}}'}
  - title: Heap in use
    unit: percentunit
    expr: jvm_memory_used_bytes{area="heap"} / jvm_memory_max_bytes{area="heap"}
    legend: '{{job}} {{instance}}'
  - title: Time in GC
    unit: percentunit
    expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum[1m]))
    legend: '{{job}} {{instance}}'
  - {title: Free disk, unit: bytes, expr: lockstep_disk_free_bytes, legend: '{{folder}} {{instance}}'}
  - {title: Directory size, unit: bytes, expr: lockstep_folder_bytes, legend: '{{folder}} {{instance}}'}
  - {title: Open files and sockets, expr: process_open_fds, legend: '{{job}} {{instance}}'}
  - {title: Threads, expr: jvm_threads_current, legend: '{{job}} {{instance}}'}
