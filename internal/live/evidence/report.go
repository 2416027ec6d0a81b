package evidence

// Report is Findings in words, with the facts that a program might select by. Its JSON form is a public format, so
// fields may only be added. Times are in seconds since the cluster started.
type Report struct {
	Seconds    float64           `json:"seconds"`
	Requests   int               `json:"requests"`
	IsTouched  bool              `json:"touched"` // some fault has had an effect on a program
	Summary    string            `json:"summary"`
	Faults     []FaultReport     `json:"faults"`
	Suspicions []SuspicionReport `json:"suspicions"`
	Undecided  []SuspicionReport `json:"undecided"`
	Untested   []string          `json:"untested"`
}

// FaultReport is a Fault in words.
type FaultReport struct {
	Start     float64  `json:"start"`
	End       float64  `json:"end"`
	Commands  []string `json:"commands"`
	IsTouched bool     `json:"touched"`
	Summary   string   `json:"summary"`
	Effects   []string `json:"effects"` // a paragraph for each client
}

// SuspicionReport is a Suspicion in words.
type SuspicionReport struct {
	Kind     Kind    `json:"kind"`
	Client   string  `json:"client"`
	Key      string  `json:"key"` // with escapes for bytes that cannot be printed
	At       float64 `json:"at"`
	Fault    int     `json:"fault"` // counts from 1; 0 if there had been none
	Count    int     `json:"count"` // how often it has happened
	Summary  string  `json:"summary"`
	Evidence string  `json:"evidence"`
	Advice   string  `json:"advice"`
	Guide    string  `json:"guide"` // a path on the site
}

// Remedy returns what usually fixes a kind of bug, and the path of the section in the guide that explains it.
func (k Kind) Remedy() (advice, guide string) {
	switch k {
	case LostRegistration:
		return "When a keep-alive ends or reports a TTL of 0, grant a new lease, and register or campaign again.",
			"/guide/service-discovery.html#registering-again"
	case LostWatch:
		return "When a watch ends with an error, list the keys again, and watch from the revision after the list's.",
			"/guide/watches.html#when-the-history-is-gone"
	case WatchGap:
		return "Resume a watch from the revision after its last event. If that is compacted, list the keys again first.",
			"/guide/watches.html#resuming-after-a-disconnect"
	case StaleWatch:
		return "Open the watch with the gRPC metadata hasleader: true, and reopen it when it fails. In Go, that is " +
				"clientv3.WithRequireLeader, and over HTTP the header Grpc-Metadata-Hasleader.",
			"/guide/watches.html#quiet-watches"
	case UnguardedWrite:
		return "Write in a transaction that compares the create revision of your key for the lock or the election.",
			"/guide/leases.html#fencing"
	}
	return "After an error, a write may have been applied. Make it conditional, store a request ID with it, and " +
			"look for that ID before you try again.",
		"/guide/failures.html#a-timeout-doesnt-mean-no"
}
