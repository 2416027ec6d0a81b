// Package operator tests what an operator does with a cluster and sees of it: standard procedures, and the log lines of
// known faults.
package operator
