package claim

import "github.com/etcdscope/etcdscope/core/sim"

// The quantities of the members' logs, alerts and metrics. Those of a log are about every member's without a host.
const (
	LoggedWarnings Quantity = "warnings in the log"
	SinceWarning   Quantity = "time since the last warning"
	FiringAlerts   Quantity = "firing alerts"
	PendingAlerts  Quantity = "pending alerts"
	CurrentAlerts  Quantity = "alerts whose cause is not over"
	PutRate        Quantity = "puts per second at the last scrape, rounded"
)

// TopWarning holds if no kind of warning is more frequent than one with a message, or with Latest, more recent.
type TopWarning struct {
	Member  sim.Host // 0 for all
	Message string   // its beginning
	Latest  bool
}

// AlertActive holds if the condition of an alert holds.
type AlertActive struct {
	Name   string
	Member sim.Host // 0 if it is about the cluster
	Firing bool
	Due    sim.Time // when it fires
}

// LastCommand holds if c1's latest command has succeeded or not, and has printed some text.
type LastCommand struct {
	Succeeded bool
	Printed   string
}

func (TopWarning) isClaim()  {}
func (AlertActive) isClaim() {}
func (LastCommand) isClaim() {}
