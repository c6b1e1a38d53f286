# What Prometheus sees of a healthy exchange, one value every 15 s, and what changes when something goes wrong.
# A series of the same name and labels replaces the healthy one. "also" names what must be raised beside the alert.
# A case without an alert must raise none.
healthy:
  lockstep_gateway_report_journal_losses_total{instance="g"}: 2x400
  up{job="lockstep-node",instance="n0"}: 1x400
  up{job="lockstep-node",instance="n1"}: 1x400
  up{job="lockstep-node",instance="n2"}: 1x400
  up{job="lockstep-gateway",instance="g"}: 1x400
  up{job="lockstep-bridge",instance="b"}: 1x400
  up{job="lockstep-feed",instance="f"}: 1x400
  lockstep_feed_state{instance="f",state="LIVE"}: 1x400
  lockstep_feed_state{instance="f",state="CUT_OFF"}: '0x400'
  lockstep_feed_checkpoint_failing{instance="f"}: '0x400'
  up{job="lockstep-standby",instance="s"}: 1x400
  lockstep_standby_lag_seconds{job="lockstep-standby",instance="s"}: 0.3x400
  lockstep_standby_old_site_nodes{instance="p",closed="true"}: '0x400'
  lockstep_ready{instance="n0"}: 1x400
  lockstep_ready{instance="g"}: 1x400
  cluster_node_role{instance="n0"}: 2x400
  cluster_node_role{instance="n1"}: '0x400'
  cluster_election_count{instance="n0"}: 1x400
  cluster_election_count{instance="n1"}: 1x400
  lockstep_event_seq{instance="n0"}: 0+15000x400
  lockstep_event_seq{instance="n1"}: 0+15000x400
  lockstep_compared_event_seq{instance="n0"}: 7x400
  lockstep_compared_event_seq{instance="n1"}: 7x400
  lockstep_compared_event_seq{instance="n2"}: 6x400
  lockstep_compared_hash{instance="n0"}: 77x400
  lockstep_compared_hash{instance="n1"}: 77x400
  lockstep_compared_hash{instance="n2"}: 66x400
  lockstep_differences_total{instance="n0"}: '0x400'
  archive_recorder_total_write_time{instance="n0"}: 0+3000000000x400
  lockstep_disk_free_bytes{instance="n0",folder="data.dir"}: 900000000000-1000000x400
  lockstep_disk_size_bytes{instance="n0",folder="data.dir"}: 1000000000000x400
  lockstep_disk_guard{instance="n0"}: '0x400'
  lockstep_history_missing_bytes{instance="n0"}: '0x400'
  lockstep_settlement_lag_seconds{instance="n0"}: 1x400
  lockstep_settlement_lag_limit_seconds{instance="n0"}: '0x400'
  lockstep_bridge_event_seq{instance="b",stage="kafka"}: 0+15000x400
  lockstep_bridge_event_seq{instance="b",stage="cql"}: 0+15000x400
  lockstep_bridge_stored_events_total{instance="b",sink="kafka"}: 0+15000x400
  lockstep_bridge_stored_events_total{instance="b",sink="cql"}: 0+15000x400
  lockstep_bridge_state{instance="b",part="kafka"}: '0x400'
  lockstep_bridge_operations_stalled_seconds{instance="b"}: '0x400'
  lockstep_node_trial{instance="n0"}: '0x400'
  lockstep_verify_ok{instance="b"}: 1x400
  lockstep_verify_time_seconds{instance="b"}: '0x400'
  lockstep_backup_time_seconds{instance="n0"}: '0x400'
  lockstep_gateway_command_seconds_bucket{instance="g",le="0.005"}: 0+1000x400
  lockstep_gateway_command_seconds_bucket{instance="g",le="0.02"}: 0+1000x400
  lockstep_gateway_command_seconds_bucket{instance="g",le="0.05"}: 0+1000x400
  lockstep_gateway_command_seconds_bucket{instance="g",le="+Inf"}: 0+1000x400
  lockstep_gateway_requests_total{instance="g",route="POST /api/v3/order",status="200"}: 0+1000x400
  lockstep_gateway_requests_total{instance="g",route="POST /api/v3/order",status="503"}: 3x400
  lockstep_gateway_model_age_seconds{instance="g"}: '0x400'
  lockstep_gateway_unreadable_api_keys{instance="g"}: '0x400'
  lockstep_gateway_version_gaps_total{instance="g"}: '0x400'
  lockstep_exchange_closed{instance="n0"}: '0x400'
  lockstep_errors_total{instance="n0"}: 2x400
  lockstep_dropped_replies_total{instance="n0"}: 5x400
  lockstep_proof_failures_total{instance="n0",reason="forged"}: 5x400
  jvm_memory_used_bytes{job="lockstep-node",instance="n0",area="heap"}: 300 950 300 950x397
  jvm_memory_max_bytes{job="lockstep-node",instance="n0",area="heap"}: 10000x400
  lockstep_gateway_heap_needed_bytes{job="lockstep-gateway",instance="g"}: 850x400
  jvm_memory_max_bytes{job="lockstep-gateway",instance="g",area="heap"}: 1000x400
  jvm_gc_collection_seconds_sum{job="lockstep-node",instance="n0",gc="Copy"}: 0+0.1x400
  lockstep_size{instance="n0",of="open_orders"}: 100x400
  lockstep_size_limit{instance="n0",of="open_orders"}: 1000x400
  process_open_fds{instance="n0"}: 100x400
  process_max_fds{instance="n0"}: 1000x400
  lockstep_snapshot_age_seconds{instance="n0"}: 3000x400
  lockstep_replay_age_seconds{instance="n0"}: 3000x400
  lockstep_snapshot_interval_seconds{instance="n0"}: 3600x400
  lockstep_snapshot_failures_total{instance="n0"}: '0x400'
  lockstep_storage_repair_age_seconds{instance="n0"}: 3600x400
  lockstep_storage_damaged_ranges{instance="n0"}: '0x400'
  lockstep_event_archive_stalled_seconds{instance="n0"}: 2x400
  lockstep_event_archive_lag_bytes{instance="n0"}: 16000000x400
  process_start_time_seconds{instance="n0"}: '0x400'
  lockstep_clock_offset_seconds{instance="n0"}: 0.1x400
  lockstep_unsafe_default{instance="n0",name="feature.level",value="7"}: '0x400'
  lockstep_certificate_expiry_timestamp_seconds{instance="g"}: 9000000x400
cases:
- alert: LockstepNodeDown
  series: {'up{job="lockstep-node",instance="n1"}': 1x100 0x300}
- alert: LockstepProcessDown
  series: {'up{job="lockstep-bridge",instance="b"}': 1x100 0x300}
- alert: LockstepNotReady
  series: {'lockstep_ready{instance="g"}': 1x100 0x300}
- alert: LockstepNotReady # it restarts every two minutes
  series: {'lockstep_ready{instance="g"}': 1x130 0x5 stale _ 0x5 stale _ 0x5 stale _ 0x5 stale _}
- alert: LockstepNoLeader
  series: {'cluster_node_role{instance="n0"}': 2x100 1x300}
- alert: LockstepLeaderChanges
  series: {'cluster_election_count{instance="n1"}': 1x120 1+1x200}
- alert: LockstepNodeBehind
  series: {'lockstep_event_seq{instance="n1"}': 0+1000x400}
- alert: LockstepNodesDiffer
  series: {'lockstep_compared_hash{instance="n1"}': 77x100 78x300}
- alert: LockstepNodesDiffer # the node that differs has stopped before the minute was over
  series: {'lockstep_differences_total{instance="n0"}': 0x130 1x270}
- alert: LockstepSlowDisk
  series: {'archive_recorder_total_write_time{instance="n0"}': 0+14000000000x400}
- alert: LockstepDiskFilling
  series: {'lockstep_disk_free_bytes{instance="n0",folder="data.dir"}': 900000000000-50000000x400}
- series: # half an hour ago much was written at once, and since then nothing
    'lockstep_disk_free_bytes{instance="n0",folder="data.dir"}': 900000000000-2000000000x36 828000000000x360
- alert: LockstepDiskFull
  series: {'lockstep_disk_free_bytes{instance="n0",folder="data.dir"}': 40000000000x400}
- alert: LockstepDiskGuard
  series: {'lockstep_disk_guard{instance="n0"}': 1x400}
- alert: LockstepLagLimitNear
  series:
    'lockstep_settlement_lag_seconds{instance="n0"}': 100x400
    'lockstep_settlement_lag_limit_seconds{instance="n0"}': 120x400
- series: # the lag is far from its limit
    'lockstep_settlement_lag_seconds{instance="n0"}': 30x400
    'lockstep_settlement_lag_limit_seconds{instance="n0"}': 120x400
- alert: LockstepStoreBehind
  series: {'lockstep_bridge_event_seq{instance="b",stage="cql"}': -1500+15000x400}
- alert: LockstepStoreFarBehind
  series: {'lockstep_bridge_event_seq{instance="b",stage="cql"}': -15000+15000x400}
  also: [LockstepStoreBehind]
- alert: LockstepNothingStored
  series: {'lockstep_bridge_stored_events_total{instance="b",sink="cql"}': 9x400}
- alert: LockstepVerifyFailed
  series: {'lockstep_verify_ok{instance="b"}': 1x100 0x300}
- alert: LockstepVerifyOld
  series: {'lockstep_verify_time_seconds{instance="b"}': -200000x400}
- alert: LockstepExchangeClosed
  series: {'lockstep_exchange_closed{instance="n0"}': 2x400}
- alert: LockstepVerifyMissing
  series: {'lockstep_verify_time_seconds{instance="b"}': _x400}
- alert: LockstepBackupMissing
  series: {'lockstep_backup_time_seconds{instance="n0"}': _x400}
- series:
    'lockstep_node_trial{instance="n0"}': 1x400
    'lockstep_verify_time_seconds{instance="b"}': _x400
    'lockstep_backup_time_seconds{instance="n0"}': _x400
- alert: LockstepBackupOld
  series: {'lockstep_backup_time_seconds{instance="n0"}': -200000x400}
- alert: LockstepSinkRetrying
  series: {'lockstep_bridge_state{instance="b",part="kafka"}': 1x400}
- alert: LockstepSinkHalted
  series: {'lockstep_bridge_state{instance="b",part="kafka"}': 2x400}
- alert: LockstepOperationsStalled
  series: {'lockstep_bridge_operations_stalled_seconds{instance="b"}': 0+15x400}
- alert: LockstepSlowAnswers
  series:
    'lockstep_gateway_command_seconds_bucket{instance="g",le="0.005"}': 0+980x400
    'lockstep_gateway_command_seconds_bucket{instance="g",le="0.02"}': 0+980x400
- alert: LockstepSlowAnswers # half of them
  series:
    'lockstep_gateway_command_seconds_bucket{instance="g",le="0.005"}': 0+100x400
- series: # some slow minutes, as after a start
    'lockstep_gateway_command_seconds_bucket{instance="g",le="0.005"}': 0+1000x132 132000x9 133000+1000x250
    'lockstep_gateway_command_seconds_bucket{instance="g",le="0.02"}': 0+1000x132 132000x9 133000+1000x250
- alert: LockstepOverloaded
  series: {'lockstep_gateway_requests_total{instance="g",route="POST /api/v3/order",status="503"}': 0+30x400}
- alert: LockstepReadModelStale
  series: {'lockstep_gateway_model_age_seconds{instance="g"}': 6x400}
- alert: LockstepReadModelGap
  series: {'lockstep_gateway_version_gaps_total{instance="g"}': 1x400}
- alert: LockstepApiKeysUnreadable
  series: {'lockstep_gateway_unreadable_api_keys{instance="g"}': 3x400}
- alert: LockstepReplayWindowShort
  series: {'lockstep_gateway_report_journal_losses_total{instance="g"}': 2x155 3x200}
- alert: LockstepReplayWindowShort
  series: {'lockstep_gateway_report_journal_losses_total{instance="g"}': _x155 1x200}
- alert: LockstepErrors
  series: {'lockstep_errors_total{instance="n0"}': 2x155 3x200}
- alert: LockstepFeedSilent
  series: {'lockstep_feed_state{instance="f",state="LIVE"}': '0x400'}
- alert: LockstepFeedSilent # it is down
  series: {'up{job="lockstep-feed",instance="f"}': '0x400', 'lockstep_feed_state{instance="f",state="LIVE"}': _x400}
- alert: LockstepFeedCheckpointFailing
  series: {'lockstep_feed_checkpoint_failing{instance="f"}': 1x400}
- alert: LockstepStandbyBehind
  series: {'lockstep_standby_lag_seconds{job="lockstep-standby",instance="s"}': 0+15x400}
- alert: LockstepStandbyBehind # it is down
  series: {'up{job="lockstep-standby",instance="s"}': '0x400', 'lockstep_standby_lag_seconds{job="lockstep-standby",instance="s"}': _x400}
- alert: LockstepOldSiteRunning
  series: {'lockstep_standby_old_site_nodes{instance="p",closed="true"}': 3x400}
- alert: LockstepRepliesDropped
  series: {'lockstep_dropped_replies_total{instance="n0"}': 5x155 6x200}
- alert: LockstepCommandsForged
  series: {'lockstep_proof_failures_total{instance="n0",reason="forged"}': 5x155 6x200}
- alert: LockstepHeapNearlyFull
  series: {'jvm_memory_used_bytes{job="lockstep-node",instance="n0",area="heap"}': 9000x400}
- alert: LockstepGatewayHeapTooSmall
  series: {'lockstep_gateway_heap_needed_bytes{job="lockstep-gateway",instance="g"}': 950x400}
- alert: LockstepLongPauses
  series: {'jvm_gc_collection_seconds_sum{job="lockstep-node",instance="n0",gc="Copy"}': 0+2x400}
- alert: LockstepLimitNear
  series: {'lockstep_size{instance="n0",of="open_orders"}': 810x400}
- alert: LockstepFilesNearLimit
  series: {'process_open_fds{instance="n0"}': 810x400}
- alert: LockstepSnapshotOld
  series: {'lockstep_snapshot_age_seconds{instance="n0"}': 7300x400}
- alert: LockstepSnapshotOld # there never was one
  series: {'lockstep_snapshot_age_seconds{instance="n0"}': _x400, 'lockstep_replay_age_seconds{instance="n0"}': 8000x400}
- alert: LockstepNodeRepaired
  series: {'lockstep_storage_repair_age_seconds{instance="n0"}': 60x400}
- alert: LockstepStorageDamaged
  series: {'lockstep_storage_damaged_ranges{instance="n0"}': 1x400}
- alert: LockstepHistoryFetchStalled
  series: {'lockstep_history_missing_bytes{instance="n0"}': 67108864x400}
- series: # the older events arrive
    'lockstep_history_missing_bytes{instance="n0"}': 900000-1000x400
- alert: LockstepSnapshotFailed
  series: {'lockstep_snapshot_failures_total{instance="n0"}': 0x130 1x270}
- alert: LockstepEventArchiveStalled
  series: {'lockstep_event_archive_stalled_seconds{instance="n0"}': 61x400}
- alert: LockstepEventArchiveStalled # it works, but too slowly
  series: {'lockstep_event_archive_lag_bytes{instance="n0"}': 2000000000x400}
- alert: LockstepClockOff
  series: {'lockstep_clock_offset_seconds{instance="n0"}': -1.5x400}
- alert: LockstepUnsafeDefault
  series: {'lockstep_unsafe_default{instance="n0",name="feature.level",value="7"}': 1x400}
- alert: LockstepCertificateExpires
  series: {'lockstep_certificate_expiry_timestamp_seconds{instance="g"}': 1000000x400}
