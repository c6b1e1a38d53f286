# The one source of alerts.yml, the dashboards and docs/reference/alerts.md. After a change run
#   mvn -pl deploy/system-tests -am test -Dtest=MonitoringTest -Dsurefire.failIfNoSpecifiedTests=false -Dmanual.tables=write
alerts:

- name: LockstepNodeDown
  severity: critical
  for: 1m
  expr: up{job="lockstep-node"} == 0
  summary: Node {{ $labels.instance }} does not answer.
  meaning: With one of three nodes down the exchange trades on. With two down it stands still.
  action: >-
    Read the end of its log. Start it if nothing does, see "Starting a node again" in the manual. If its disk is
    lost, start it with an empty data.dir.

- name: LockstepProcessDown
  severity: critical
  for: 1m
  expr: up{job=~"lockstep-(gateway|bridge)"} == 0
  summary: "{{ $labels.job }} {{ $labels.instance }} does not answer."
  meaning: Without a gateway nobody trades over HTTP. Without the bridge both stores stand still, and catch up later.
  action: Read the end of its log, and start it again. Nothing is lost by that.

- name: LockstepNotReady
  severity: critical
  for: 2m
  expr: lockstep_ready == 0
  summary: "{{ $labels.job }} {{ $labels.instance }} runs, but cannot do its work."
  meaning: The process answers, and its /readyz says 503 with the reason.
  action: Ask /readyz for the reason. After a start it may be reading events, which ends by itself.

- name: LockstepNoLeader
  severity: critical
  for: 15s
  expr: (count(cluster_node_role == 2) or vector(0)) == 0
  summary: No node leads, so nobody can trade.
  meaning: An election takes a second or two. This one does not end, or no node answers.
  action: >-
    See that two nodes run and reach each other on their UDP ports. If they do, stop all three, and start them together.

- name: LockstepLeaderChanges
  severity: warning
  for: 0m
  expr: max(increase(cluster_election_count[15m])) > 3
  summary: The nodes have elected {{ $value | printf "%.0f" }} times in 15 minutes.
  meaning: Each election stops trading for a second or two. A leader that is silent for a second loses its place.
  action: Look for a machine that is too busy, a slow disk, long pauses of the garbage collector, or a lossy network.

- name: LockstepNodeBehind
  severity: warning
  for: 1m
  expr: scalar(max(lockstep_event_seq)) - lockstep_event_seq > 10000
  summary: Node {{ $labels.instance }} is {{ $value | printf "%.0f" }} events behind.
  meaning: A node that was started again catches up. Until then one more failure may stop trading.
  action: If the number does not fall, compare the machine's processor and disk with those of the other nodes.

- name: LockstepNodesDiffer
  severity: critical
  for: 0m
  expr: >-
    max(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq)))
    != min(lockstep_compared_hash and lockstep_compared_event_seq == scalar(max(lockstep_compared_event_seq)))
    or max(increase(lockstep_differences_total[15m])) > 0
  summary: Two nodes have different events at the same place.
  meaning: All nodes compute the same. One of them has a faulty memory or disk, or another version.
  action: >-
    Stop taking orders. Run "verify", which names the node that differs from the two others. Stop that node, keep its
    data folder, and start it on another machine with an empty one.

- name: LockstepSlowDisk
  severity: warning
  for: 5m
  expr: rate(archive_recorder_total_write_time[5m]) / 1e9 > 0.8
  summary: Node {{ $labels.instance }} writes to its disk {{ $value | humanizePercentage }} of the time.
  meaning: With the profile durable each order waits for the disks of a majority. This one has no time left.
  action: Give the node a disk of its own that forces writes fast. See what else writes to it.

- name: LockstepDiskFilling
  severity: warning
  for: 5m
  expr: >-
    predict_linear(lockstep_disk_free_bytes{folder!="aeron.dir"}[6h], 4 * 86400) < 0
    and predict_linear(lockstep_disk_free_bytes[30m], 4 * 86400) < 0
    and lockstep_disk_free_bytes offset 30m
  summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} will be full within four days.
  meaning: The nodes keep their log and all events. A node whose disk is full stops.
  action: Make the disk larger, or move the folder to a larger one while the process is stopped.

- name: LockstepDiskFull
  severity: critical
  for: 1m
  expr: lockstep_disk_free_bytes / lockstep_disk_size_bytes < 0.05
  summary: The disk of {{ $labels.folder }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left.
  meaning: A node whose disk is full stops. All nodes fill at the same pace.
  action: Free space that is not the exchange's at once. Never delete files in a data folder.

- name: LockstepStoreBehind
  severity: warning
  for: 1m
  expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 1000
  summary: "{{ $labels.stage }} is {{ $value | printf \"%.0f\" }} events behind the exchange."
  meaning: Trading goes on. Consumers of Kafka and readers of old orders see the past.
  action: Look at the load of the store. The bridge catches up by itself when the store is fast enough.

- name: LockstepStoreFarBehind
  severity: critical
  for: 1m
  expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"}) > 10000
  summary: "{{ $labels.stage }} is {{ $value | printf \"%.0f\" }} events behind the exchange."
  meaning: The store takes less than the exchange makes, or it is down.
  action: See error in the bridge's /status. Start the store, or give it more machines.

- name: LockstepNothingStored
  severity: critical
  for: 5m
  expr: >-
    sum by (sink) (increase(lockstep_bridge_stored_events_total[5m])) == 0
    and on() max(increase(lockstep_event_seq[5m])) > 0
  summary: "{{ $labels.sink }} has taken nothing for minutes, although there are events."
  meaning: The bridge runs, yet this store does not move.
  action: See state and error in the bridge's /status, then the store's own log.

- name: LockstepVerifyFailed
  severity: critical
  for: 0m
  expr: lockstep_verify_ok == 0
  summary: The last run of verify has found a difference.
  meaning: A node, Kafka or the database does not hold what the others do.
  action: Run "verify" again and read its lines that begin with FAIL. To fill a store afresh, see "Pause, rebuild, skip" in the manual.

- name: LockstepVerifyOld
  severity: warning
  for: 0m
  expr: time() - lockstep_verify_time_seconds > 2 * 86400
  summary: "verify last ended {{ $value | humanizeDuration }} ago."
  meaning: Nobody would notice that a store lacks something old.
  action: See why the scheduler does not run it, or why it does not end.

- name: LockstepBackupOld
  severity: warning
  for: 0m
  expr: time() - lockstep_backup_time_seconds > 2 * 86400
  summary: The last backup is {{ $value | humanizeDuration }} old.
  meaning: If all nodes lose their disks now, everything since then is lost.
  action: Read "journalctl -u lockstep-backup". See that its folder has room.

- name: LockstepSinkRetrying
  severity: warning
  for: 2m
  expr: lockstep_bridge_state == 1
  summary: The bridge cannot write to {{ $labels.part }}.
  meaning: The store is down or slow. The bridge tries again until it works.
  action: Start the store.

- name: LockstepSinkHalted
  severity: critical
  for: 0m
  expr: lockstep_bridge_state == 2
  summary: The bridge has stopped writing to {{ $labels.part }}.
  meaning: An event did not follow from the one before, or the store belongs to another exchange. Nothing was skipped.
  action: Read error in the bridge's /status. To fill the store afresh, see "Fill a store again" in the manual.

- name: LockstepOperationsStalled
  severity: critical
  for: 1m
  expr: lockstep_bridge_operations_stalled_seconds > 60
  summary: The bridge has not answered deposits and withdrawals for {{ $value | humanizeDuration }}.
  meaning: Records wait in balance.operations. None is lost, and each is answered when the cause is gone.
  action: Read error under operations in the bridge's /status.

- name: LockstepSlowAnswers
  severity: warning
  for: 5m
  # Over a shorter time than it must last, so that one slow minute is not enough. Where all parts share two cores and one
  # disk, one command in a hundred takes up to 20 ms while all is well.
  expr: >-
    histogram_quantile(0.5, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.01
    or histogram_quantile(0.99, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[2m]))) > 0.025
  summary: Commands wait {{ $value | humanizeDuration }} for the cluster.
  meaning: >-
    Half of them wait more than 10 ms, or one in a hundred more than 25 ms. With disks that force writes fast it takes a
    few milliseconds.
  action: Look at the dashboard "Cluster" for a slow disk, and at "Machine" for a processor without rest.

- name: LockstepOverloaded
  severity: warning
  for: 1m
  expr: sum by (instance) (rate(lockstep_gateway_requests_total{status="503"}[1m])) > 1
  summary: Gateway {{ $labels.instance }} refuses {{ $value | printf "%.0f" }} requests a second for want of room.
  meaning: More requests come than the cluster takes. Those that are refused changed nothing.
  action: See which address sends them, and lower limit.weight.per.minute or limit.orders.per.10.seconds.

- name: LockstepReadModelStale
  severity: warning
  for: 1m
  expr: lockstep_gateway_model_age_seconds > 5
  summary: What clients of {{ $labels.instance }} read is {{ $value | humanizeDuration }} old.
  meaning: The gateway gets events too slowly, or from no node.
  action: See that a node's archive port can be reached from the gateway.

- name: LockstepReadModelGap
  severity: critical
  for: 0m
  expr: lockstep_gateway_version_gaps_total > 0
  summary: Gateway {{ $labels.instance }} has missed changes of balances.
  meaning: What it shows may be wrong. The cluster decides by its own balances, so no money is.
  action: Start the gateway again, which reads all events afresh. Report it with the gateway's log.

- name: LockstepErrors
  severity: warning
  for: 0m
  expr: increase(lockstep_errors_total[5m]) > 0
  summary: Node {{ $labels.instance }} has logged an error.
  meaning: Nodes log an error only for a fault of their own.
  action: Read the node's log.

- name: LockstepRepliesDropped
  severity: warning
  for: 0m
  expr: increase(lockstep_dropped_replies_total[5m]) > 0
  summary: Node {{ $labels.instance }} has ended the session of a client that does not read.
  meaning: 32 MB of replies waited for a client over SBE. What it sent is applied, but it does not hear of it.
  action: Find the client that falls behind, or the machine between. The client connects again by itself.

- name: LockstepHeapNearlyFull
  severity: warning
  for: 5m
  expr: >-
    min_over_time(jvm_memory_used_bytes{area="heap"}[15m]) / on(instance, job, area) jvm_memory_max_bytes{area="heap"}
    > 0.85
  summary: "{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap."
  meaning: A node without memory stops, and all nodes need the same.
  action: Give every node a larger heap, one after the other. "Memory of the nodes" in the manual says how much.

- name: LockstepGatewayHeapTooSmall
  severity: warning
  for: 1m
  expr: lockstep_gateway_heap_needed_bytes / on(instance, job) jvm_memory_max_bytes{area="heap"} > 0.9
  summary: Gateway {{ $labels.instance }} needs {{ $value | humanizePercentage }} of its heap.
  meaning: Its read model grows with orders, accounts and markets. A gateway without memory stops, and again at each start.
  action: Raise LOCKSTEP_GATEWAY_HEAP and restart it. "Memory of the gateway" in the manual says how much.

- name: LockstepLongPauses
  severity: warning
  for: 5m
  expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum[5m])) > 0.1
  summary: "{{ $labels.job }} {{ $labels.instance }} stands still {{ $value | humanizePercentage }} of the time."
  meaning: The garbage collector has too little room.
  action: Give the process a larger heap.

- name: LockstepLimitNear
  severity: warning
  for: 5m
  expr: lockstep_size / lockstep_size_limit > 0.8
  summary: The exchange is at {{ $value | humanizePercentage }} of its limit of {{ $labels.of }}.
  meaning: Beyond the limit commands are refused. Nothing else changes.
  action: See "Sizes" in the manual. Sessions and orders can be closed, the other limits are firm.

- name: LockstepFilesNearLimit
  severity: warning
  for: 5m
  expr: process_open_fds / process_max_fds > 0.8
  summary: "{{ $labels.job }} {{ $labels.instance }} has {{ $value | humanizePercentage }} of the files it may open."
  meaning: Beyond the limit it takes no connection and opens no file.
  action: Raise LimitNOFILE of its service.

- name: LockstepSnapshotOld
  severity: warning
  for: 10m
  expr: >-
    (lockstep_snapshot_age_seconds or time() - process_start_time_seconds) > 2 * lockstep_snapshot_interval_seconds
    and lockstep_snapshot_interval_seconds > 0
  summary: The last snapshot of {{ $labels.instance }} is {{ $value | humanizeDuration }} old, if there is any.
  meaning: A restart replays all commands since then, which takes the longer the older it is.
  action: Take one with "snapshot", and read the leader's log for why none was taken.

- name: LockstepSnapshotFailed
  severity: warning
  for: 0m
  expr: increase(lockstep_snapshot_failures_total[15m]) > 0
  summary: "{{ $labels.instance }} could not write a snapshot."
  meaning: It trades on, and tries again with the next. Until then a restart replays more, and the log stays on the disk.
  action: >-
    Read its log for the reason. Make room on its disk, of which a snapshot leaves the last 128 MB to the log. Then take
    one with "snapshot".

- name: LockstepClockOff
  severity: warning
  for: 2m
  expr: abs(lockstep_clock_offset_seconds) > 1
  summary: The clock of {{ $labels.instance }} is {{ $value | printf "%.1f" }} s off the leader's.
  meaning: Signed requests and orders with an end go by the clock. Cluster time follows the leader's.
  action: See that chrony or timesyncd runs on every node. If all nodes but one have an offset, the leader's clock is wrong.

- name: LockstepCertificateExpires
  severity: warning
  for: 0m
  expr: lockstep_certificate_expiry_timestamp_seconds - time() < 14 * 86400
  summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.
  meaning: After that no client connects.
  action: Renew http.tls.certificate.file, and start the gateway again.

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
  - title: Refusals by code
    unit: ops
    expr: max by (code) (rate(lockstep_refusals_total[1m]))
    legend: '{{code}}'
  - title: Time to the cluster and back
    unit: s
    series:
    - expr: histogram_quantile(0.5, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[1m])))
      legend: half
    - expr: histogram_quantile(0.99, sum by (le) (rate(lockstep_gateway_command_seconds_bucket[1m])))
      legend: 99 of 100
  - title: Events that the stores are behind
    unit: short
    expr: scalar(max(lockstep_event_seq)) - max by (stage) (lockstep_bridge_event_seq{stage=~"kafka|cql.*"})
    legend: '{{stage}}'

- name: cluster
  title: Cluster
  panels:
  - {title: 'Role (0 follower, 1 candidate, 2 leader)', expr: cluster_node_role, legend: '{{instance}}'}
  - {title: Leadership term, expr: cluster_leadership_term_id, legend: '{{instance}}'}
  - {title: Log written, unit: Bps, expr: 'rate(cluster_commit_position[1m])', legend: '{{instance}}'}
  - title: Events behind the first node
    expr: scalar(max(lockstep_event_seq)) - lockstep_event_seq
    legend: '{{instance}}'
  - title: Time spent writing to the disk
    unit: percentunit
    expr: rate(archive_recorder_total_write_time[1m]) / 1e9
    legend: '{{instance}}'
  - title: Longest write to the disk since the start
    unit: ns
    expr: archive_recorder_max_write_time
    legend: '{{instance}}'
  - title: Longest round since the start
    unit: ns
    series:
    - {expr: cluster_max_cycle_time, legend: 'consensus {{instance}}'}
    - {expr: cluster_clustered_service_max_cycle_time, legend: 'exchange {{instance}}'}
  - {title: Age of the last snapshot, unit: s, expr: lockstep_snapshot_age_seconds, legend: '{{instance}}'}
  - {title: Share of each limit, unit: percentunit, expr: 'max by (of) (lockstep_size / lockstep_size_limit)', legend: '{{of}}'}
  - {title: Clock less cluster time, unit: s, expr: lockstep_clock_offset_seconds, legend: '{{instance}}'}
  - title: Lost datagrams asked for again
    unit: ops
    expr: rate(driver_nak_messages_sent[1m])
    legend: '{{job}} {{instance}}'
  - title: Errors and dropped replies
    unit: ops
    series:
    - {expr: 'rate(lockstep_errors_total[1m])', legend: 'errors {{instance}}'}
    - {expr: 'rate(lockstep_dropped_replies_total[1m])', legend: 'dropped {{instance}}'}

- name: settlement
  title: Settlement
  panels:
  - {title: 'State (0 works, 1 tries again, 2 halted, 3 standby, 4 paused)', expr: lockstep_bridge_state, legend: '{{part}}'}
  - title: Events behind the exchange
    expr: scalar(max(lockstep_event_seq)) - lockstep_bridge_event_seq
    legend: '{{stage}}'
  - {title: Events stored, unit: ops, expr: 'rate(lockstep_bridge_stored_events_total[1m])', legend: '{{sink}}'}
  - title: Events in a batch
    expr: rate(lockstep_bridge_stored_events_total[1m]) / rate(lockstep_bridge_batches_total[1m])
    legend: '{{sink}}'
  - title: Age of events when they are there, 99 of 100
    unit: s
    expr: histogram_quantile(0.99, sum by (le, stage) (rate(lockstep_bridge_event_age_seconds_bucket[1m])))
    legend: '{{stage}}'
  - {title: Deposits and withdrawals, unit: ops, expr: 'rate(lockstep_bridge_operations_total[1m])', legend: '{{result}}'}
  - {title: Deposits and withdrawals that wait, expr: lockstep_bridge_operations_waiting, legend: '{{instance}}'}
  - {title: Time without an event, unit: s, expr: lockstep_bridge_silence_seconds, legend: silence}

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
  - title: Time to answer, 99 of 100
    unit: s
    expr: histogram_quantile(0.99, sum by (le, kind) (rate(lockstep_gateway_request_seconds_bucket[1m])))
    legend: '{{kind}}'
  - title: Time to answer, half
    unit: s
    expr: histogram_quantile(0.5, sum by (le, kind) (rate(lockstep_gateway_request_seconds_bucket[1m])))
    legend: '{{kind}}'
  - title: Requests under way
    series:
    - {expr: lockstep_gateway_in_flight, legend: 'under way {{instance}}'}
    - {expr: lockstep_gateway_in_flight_limit, legend: 'limit {{instance}}'}
  - {title: WebSocket connections, expr: lockstep_gateway_websockets, legend: '{{instance}}'}
  - {title: Age of the read model, unit: s, expr: lockstep_gateway_model_age_seconds, legend: '{{instance}}'}

- name: machine
  title: Machine
  panels:
  - {title: Processor, unit: short, expr: 'rate(process_cpu_seconds_total[1m])', legend: '{{job}} {{instance}}'}
  - {title: Memory, unit: bytes, expr: process_resident_memory_bytes, legend: '{{job}} {{instance}}'}
  - title: Heap in use
    unit: percentunit
    expr: jvm_memory_used_bytes{area="heap"} / jvm_memory_max_bytes{area="heap"}
    legend: '{{job}} {{instance}}'
  - title: Time in the garbage collector
    unit: percentunit
    expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum[1m]))
    legend: '{{job}} {{instance}}'
  - {title: Free disk, unit: bytes, expr: lockstep_disk_free_bytes, legend: '{{folder}} {{instance}}'}
  - {title: Size of the folders, unit: bytes, expr: lockstep_folder_bytes, legend: '{{folder}} {{instance}}'}
  - {title: Open files and sockets, expr: process_open_fds, legend: '{{job}} {{instance}}'}
  - {title: Threads, expr: jvm_threads_current, legend: '{{job}} {{instance}}'}
