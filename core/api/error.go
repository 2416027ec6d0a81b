package api

// The answers that are errors, to the letter (api/v3rpc/rpctypes/error.go; etcdserver/errors).
const (
	ErrEmptyKey      = "etcdserver: key is not provided"
	ErrKeyNotFound   = "etcdserver: key not found"
	ErrValueProvided = "etcdserver: value is provided"
	ErrLeaseProvided = "etcdserver: lease is provided"
	ErrTooManyOps    = "etcdserver: too many operations in txn request"
	ErrDuplicateKey  = "etcdserver: duplicate key given in txn request"
	ErrSortOption    = "etcdserver: invalid sort option"
	ErrCompacted     = "etcdserver: mvcc: required revision has been compacted"
	ErrFutureRev     = "etcdserver: mvcc: required revision is a future revision"
	ErrNoSpace       = "etcdserver: mvcc: database space exceeded"

	ErrStreamSort    = "RangeStream does not support custom sort orders"
	ErrStreamFilter  = "RangeStream does not support revision filters"
	ErrStreamUnknown = "unknown method RangeStream for service etcdserverpb.KV"

	ErrLeaseNotFound = "etcdserver: requested lease not found"
	ErrLeaseExists   = "etcdserver: lease already exists"
	ErrLeaseTTL      = "etcdserver: too large lease TTL"
	ErrWatchCanceled = "etcdserver: watch canceled"

	ErrNotEnoughStarted = "etcdserver: re-configuration failed due to not enough started members"
	ErrUnhealthy        = "etcdserver: unhealthy cluster"
	ErrMemberNotFound   = "etcdserver: member not found"
	ErrMemberExists     = "etcdserver: member ID already exist"
	ErrPeerURLExists    = "etcdserver: Peer URLs already exists"
	ErrMemberURLs       = "etcdserver: given member URLs are invalid"
	ErrTooManyLearners  = "etcdserver: too many learner members in cluster"
	ErrNotLearner       = "etcdserver: can only promote a learner member"
	ErrLearnerNotReady  = "etcdserver: can only promote a learner member which is in sync with leader"
	ErrForLearner       = "etcdserver: rpc not supported for learner"

	ErrTooLarge        = "etcdserver: request is too large"
	ErrTooManyRequests = "etcdserver: too many requests"

	ErrTimeout              = "etcdserver: request timed out"
	ErrTimeoutLeaderFailure = "etcdserver: request timed out, possibly due to previous leader failure"
	ErrTimeoutConnection    = "etcdserver: request timed out, possibly due to connection lost"
	ErrTimeoutApplied       = "etcdserver: request timed out, waiting for the applied index took too long"
	ErrTransferTimeout      = "etcdserver: request timed out, leader transfer took too long"
	ErrNoLeader             = "etcdserver: no leader"
	ErrNotLeader            = "etcdserver: not leader"
	ErrLeaderChanged        = "etcdserver: leader changed"
	ErrBadTransferee        = "etcdserver: bad leader transferee"
	ErrStopped              = "etcdserver: server stopped"
	ErrNotPrimary           = "not a primary lessor" // it has no code of its own
	ErrCorrupt              = "etcdserver: corrupt cluster"

	// ErrDeadline is the error of a context whose deadline passed before an answer came.
	ErrDeadline = "context deadline exceeded"
	// ErrProposalDropped comes from Raft and has no code of its own.
	ErrProposalDropped = "raft proposal dropped"
	// ErrConnection is gRPC's error when a connection breaks during a request.
	ErrConnection = "error reading from server: EOF"
	// ErrTimedOut is gRPC's error when the operating system gives a connection up because sent data is not acknowledged.
	ErrTimedOut = "error reading from server: read: connection timed out"
	// ErrKeepalive is gRPC's error when a keepalive ping is not answered.
	ErrKeepalive = "keepalive ping failed to receive ACK within timeout"
	// ErrCanceled is the error of a canceled context.
	ErrCanceled = "context canceled"
)

// Code is a gRPC status code, by name.
type Code string

// The codes that etcd uses.
const (
	InvalidArgument    Code = "InvalidArgument"
	OutOfRange         Code = "OutOfRange"
	ResourceExhausted  Code = "ResourceExhausted"
	NotFound           Code = "NotFound"
	FailedPrecondition Code = "FailedPrecondition"
	Canceled           Code = "Canceled"
	Unavailable        Code = "Unavailable"
	DataLoss           Code = "DataLoss"
	DeadlineExceeded   Code = "DeadlineExceeded"
	Unimplemented      Code = "Unimplemented"
	Unknown            Code = "Unknown"
	PermissionDenied   Code = "PermissionDenied"
	Unauthenticated    Code = "Unauthenticated"
)

// codes has the texts by code; what is not here is Unknown.
var codes = [...]struct {
	code  Code
	texts []string
}{
	{InvalidArgument, []string{ErrEmptyKey, ErrKeyNotFound, ErrValueProvided, ErrLeaseProvided, ErrTooManyOps,
		ErrDuplicateKey,
		ErrSortOption, ErrMemberURLs, ErrTooLarge}},
	{OutOfRange, []string{ErrCompacted, ErrFutureRev, ErrLeaseTTL}},
	{ResourceExhausted, []string{ErrNoSpace, ErrTooManyRequests}},
	{NotFound, []string{ErrLeaseNotFound, ErrMemberNotFound}},
	{FailedPrecondition,
		[]string{ErrLeaseExists, ErrNotEnoughStarted, ErrMemberExists, ErrPeerURLExists, ErrTooManyLearners,
			ErrNotLearner, ErrLearnerNotReady, ErrForLearner, ErrNotLeader, ErrBadTransferee}},
	{Canceled, []string{ErrWatchCanceled, ErrCanceled}},
	{Unavailable, []string{ErrTimeout, ErrTimeoutLeaderFailure, ErrTimeoutConnection, ErrTimeoutApplied, ErrNoLeader,
		ErrLeaderChanged, ErrStopped, ErrUnhealthy, ErrConnection, ErrTimedOut, ErrKeepalive}},
	{Unimplemented, []string{ErrStreamSort, ErrStreamFilter, ErrStreamUnknown}},
	{DataLoss, []string{ErrCorrupt}},
	{DeadlineExceeded, []string{ErrDeadline}},

	{InvalidArgument, []string{ErrUserEmpty, ErrRoleEmpty, ErrAuthFailed, ErrInvalidAuthMgmt, ErrAuthOldRevision}},
	{FailedPrecondition, []string{ErrRootUserNotExist, ErrRootRoleNotExist, ErrUserExists, ErrUserNotFound,
		ErrRoleExists, ErrRoleNotFound, ErrRoleNotGranted, ErrPermissionNotGranted, ErrAuthNotEnabled}},
	{PermissionDenied, []string{ErrPermissionDenied}},
	{Unauthenticated, []string{ErrInvalidAuthToken}},
}

// CodeOf returns the gRPC code that goes with an error text.
func CodeOf(text string) Code {
	for _, c := range codes {
		for _, t := range c.texts {
			if t == text {
				return c.code
			}
		}
	}
	if IsSizeError(text) {
		return ResourceExhausted
	}
	return Unknown
}
