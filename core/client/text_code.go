package client

import "github.com/etcdscope/etcdscope/core/api"

// TextCode stands in for Text in the journal's hash, so that the wording of a message is not part of it.
func (e *Event) TextCode() uint64 {
	switch e.Kind {
	case Queued, Held, Released, SessionLost, Learned:
		return uint64(len(e.Text)) // a key, a lease ID or member names
	case Printed:
		return e.Code
	case Unreachable:
		return unreachableCode(e.Text)
	}
	return 0
}

// unreachableCode numbers the reasons why a connection fails. Existing digests contain these numbers.
func unreachableCode(why string) uint64 {
	switch why {
	case silent:
		return 17
	case refused:
		return 18
	case api.ErrConnection:
		return 30
	case api.ErrKeepalive:
		return 51
	case api.ErrTimedOut:
		return 53
	}
	return 0
}
