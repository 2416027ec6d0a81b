// Package plan is the capacity planner. It recommends an etcd cluster for a workload, and estimates how a given cluster
// would do: the size of its database, its latency and throughput, and how close it is to each limit.
//
// A Plan is a workload and the machines for it, and an Input is a plan as someone entered it. Recommend needs only the
// workload. A Simulation runs simulated members under its writes and reads (Trial), in steps, so that a page stays
// responsive. Rows are the results, and each says how it was obtained. A Filling writes the workload to a store; tests
// use it to check the calculated sizes.
//
// The results are obtained as follows. docs/performance.md compares them with a real member.
//
//   - The database size is the objects, their retained history and the Events, multiplied by the space that a row takes
//     in 4 KiB pages. It is within 25% of a simulated store, and tends to be high for large clusters.
//   - For write latency, a simulated leader with an instant disk serves up to 3,000 requests of the mean size, and the
//     wait for the disk is calculated. Reads are simulated with the disk.
//   - Peak throughput is that of 1,000 concurrent clients. Writes are also limited by the disk's throughput, and by
//     about four fsyncs per write and client. The bottleneck is the stage where requests wait longest.
//   - Failover is the median time until a write succeeds, over nine leader crashes.
//   - CPU time follows Amdahl's law through two points: 60 µs per write on one CPU and 20 µs on eight. They come from
//     different machines, and nothing was measured between them.
//   - Memory is 48 MB, plus the file, plus twice the heap. The heap holds 240 bytes per key, 16 per revision and 5,000
//     log entries. A defragmentation adds the new file, and a list four times the size of the largest resource.
//   - A restart is one pass over the file and the longest WAL, a snapshot one over the file, and a defragmentation 2.5
//     over the data in use. A pass costs disk time, CPU time at 500 MB/s, and 3 µs per revision.
//   - Each change sends its value plus 105 bytes to each watcher.
//
// Reading order: plan.go, input.go, amount.go, traffic.go, size.go, costs.go, recommend.go, trial.go, disk.go,
// simulation.go, result.go, store.go.
package plan
