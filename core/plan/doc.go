// Package plan is the capacity planner. It recommends an etcd cluster for a workload, and estimates how a given cluster
// would do: the size of its database, its latency and throughput, and how close it is to each limit.
//
// A Plan is a workload and the machines for it, and an Input is a plan as someone entered it. Recommend needs only the
// workload. A Simulation runs simulated members under its writes and reads (Trial), in steps, so that a page stays
// responsive. Rows are the results, and each says how it was obtained. A Filling writes the workload to a store; tests
// use it to check the calculated sizes.
//
// Reading order: plan.go, input.go, amount.go, traffic.go, size.go, costs.go, recommend.go, trial.go, disk.go,
// simulation.go, result.go, store.go.
package plan
