package shell

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// omittedMetrics are the metrics that a real member has and a simulated one does not. test/oracle/metrics checks them.
const omittedMetrics = `
etcd_debugging_disk_backend_commit_rebalance_duration_seconds
etcd_debugging_disk_backend_commit_spill_duration_seconds etcd_debugging_disk_backend_commit_write_duration_seconds
etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds
etcd_debugging_server_watch_send_loop_control_stream_duration_seconds
etcd_debugging_server_watch_send_loop_progress_duration_seconds
etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds
etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds
etcd_debugging_snap_save_marshalling_duration_seconds etcd_debugging_snap_save_total_duration_seconds
etcd_debugging_store_expires_total etcd_debugging_store_reads_total etcd_debugging_store_watch_requests_total
etcd_debugging_store_watchers etcd_debugging_store_writes_total etcd_disk_wal_write_duration_seconds
etcd_mvcc_db_open_read_transactions etcd_mvcc_hash_duration_seconds etcd_mvcc_hash_rev_duration_seconds
etcd_network_active_peers etcd_network_client_grpc_received_bytes_total etcd_network_client_grpc_sent_bytes_total
etcd_network_disconnected_peers_total etcd_network_peer_received_failures_total
etcd_network_server_stream_failures_total etcd_network_snapshot_receive_failures
etcd_network_snapshot_receive_inflights_total etcd_network_snapshot_receive_total_duration_seconds
etcd_network_snapshot_send_total_duration_seconds etcd_server_client_requests_total etcd_server_feature_enabled
etcd_server_go_version etcd_server_health_failures etcd_server_health_success etcd_server_healthcheck
etcd_server_healthchecks_total etcd_server_learner_promote_failures etcd_server_learner_promote_successes
etcd_server_range_duration_seconds etcd_snap_db_fsync_duration_seconds etcd_snap_db_save_total_duration_seconds
etcd_snap_fsync_duration_seconds go_gc_duration_seconds go_gc_gogc_percent go_gc_gomemlimit_bytes go_goroutines
go_info go_memstats_alloc_bytes go_memstats_alloc_bytes_total go_memstats_buck_hash_sys_bytes go_memstats_frees_total
go_memstats_gc_sys_bytes go_memstats_heap_alloc_bytes go_memstats_heap_idle_bytes go_memstats_heap_inuse_bytes
go_memstats_heap_objects go_memstats_heap_released_bytes go_memstats_heap_sys_bytes go_memstats_last_gc_time_seconds
go_memstats_mallocs_total go_memstats_mcache_inuse_bytes go_memstats_mcache_sys_bytes go_memstats_mspan_inuse_bytes
go_memstats_mspan_sys_bytes go_memstats_next_gc_bytes go_memstats_other_sys_bytes go_memstats_stack_inuse_bytes
go_memstats_stack_sys_bytes go_memstats_sys_bytes go_sched_gomaxprocs_threads go_threads
grpc_server_msg_received_total grpc_server_msg_sent_total os_fd_limit os_fd_used process_cpu_seconds_total
process_max_fds process_network_receive_bytes_total process_network_transmit_bytes_total process_open_fds
process_resident_memory_bytes process_virtual_memory_bytes process_virtual_memory_max_bytes
promhttp_metric_handler_requests_in_flight promhttp_metric_handler_requests_total`

// explainOmitted keeps a search of a member's metrics from silently missing some. If the search has found nothing
// else, it is refused, because a real one would have succeeded.
func (c *carrier) explainOmitted(argv []string, text string, r result) result {
	if r.err != "" || r.refusal != nil {
		return r
	}
	missed := slices.DeleteFunc(omittedFrom(text), func(name string) bool { return !searchesFor(argv, name) })
	switch others := len(missed) - 1; {
	case others < 0:
	case r.exit != 0 || r.out == "" && !strings.HasSuffix(argv[0], "grep"):
		r.refusal = &unsupported.Error{What: "the metric " + missed[0],
			Instead: "To list the metrics that are, type: etcd_"}
	case others == 0:
		c.addNote(msg.New("Real etcd also has %s, which the simulator leaves out", missed[0]))
	default:
		c.addNote(msg.New("Real etcd also has %s and %d more, which the simulator leaves out", missed[0], others))
	}
	return r
}

// omittedFrom returns the metrics that a real member would have added to a text. If an earlier filter has kept only
// some groups, such as etcd_disk, the others would be gone too.
func omittedFrom(text string) []string {
	has := func(prefix string) bool {
		return strings.HasPrefix(text, prefix) || strings.Contains(text, "\n"+prefix) ||
			strings.Contains(text, "# HELP "+prefix) || strings.Contains(text, "# TYPE "+prefix)
	}
	if !has("etcd_") && !has("grpc_server_") {
		return nil
	}
	whole := has("etcd_server_has_leader") && has("process_start_time_seconds")
	return slices.DeleteFunc(strings.Fields(omittedMetrics), func(name string) bool {
		words := strings.SplitAfter(name, "_")
		return !whole && !has(words[0]+words[1])
	})
}

// searchesFor reports whether a filter selects a metric by its name.
func searchesFor(argv []string, name string) bool {
	samples := name + " \n" + name + "{\n"
	if strings.Contains(name, "_duration_") {
		samples += name + "_bucket{\n" + name + "_sum \n" + name + "_count \n"
	}

	switch argv[0] {
	case "grep", "egrep", "fgrep":
		matches := func(text string) bool { return findFilter(argv[0]).carry(argv[1:], text).exit == 0 }
		// A search that also matches another name, as grep -v or grep _sum does, is not for this one.
		return matches(samples) && !matches("_ \n_bucket{\n_sum \n_count \n")
	case "awk", "sed":
		words := strings.FieldsFunc(strings.Join(argv[1:], " "), func(r rune) bool { return !isName("_" + string(r)) })
		return slices.ContainsFunc(words, func(word string) bool {
			return strings.Index(word, "_") > 0 && strings.Contains(samples, word)
		})
	}
	return false
}
