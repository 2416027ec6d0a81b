package server

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
)

// sender is a kind of client.
type sender string

const (
	withAuthOff   sender = "anyone, auth off"
	administrator sender = "root role"
	limitedUser   sender = "limited user"
	anonymous     sender = "anonymous"
	staleToken    sender = "stale token"
	garbageToken  sender = "garbage token"
)

var senders = []sender{withAuthOff, administrator, limitedUser, anonymous, staleToken, garbageToken}

// outcome is how a call has ended.
type outcome string

const (
	succeeded outcome = "succeeded"
	denied    outcome = "denied" // because of who sent it
	failed    outcome = "failed" // for any other reason
)

// AuthTally counts the calls of runs with authentication, to show that they cover what they should.
type AuthTally map[tallyKey]int

// tallyKey has an empty sender or method for the total over all of them.
type tallyKey struct {
	sender  sender
	method  string
	outcome outcome
}

func (t AuthTally) count(from sender, op any, a answer) {
	var method string
	switch op := op.(type) {
	case api.Call:
		method = api.RowOf(op).RPC
	case Login:
		method = "Authenticate"
	case Watch:
		method = "Watch"
	default:
		return
	}

	result := outcomeOf(a.Err)
	t[tallyKey{from, method, result}]++
	t[tallyKey{from, "", result}]++
	t[tallyKey{"", method, result}]++
	t[tallyKey{"", "", result}]++
}

func outcomeOf(err string) outcome {
	if err == "" {
		return succeeded
	}
	for _, denial := range []string{api.ErrPermissionDenied, api.ErrUserEmpty, api.ErrInvalidAuthToken} {
		if strings.HasSuffix(err, denial) { // The reason for a canceled watch begins with a gRPC code.
			return denied
		}
	}
	return failed
}

// Print writes the outcomes for each kind of client.
func (t AuthTally) Print(w io.Writer) error {
	table := fmt.Sprintf("%-18s %10s %10s %10s\n", "", succeeded, denied, failed)
	for _, from := range senders {
		table += fmt.Sprintf("%-18s %10d %10d %10d\n", from,
			t[tallyKey{from, "", succeeded}], t[tallyKey{from, "", denied}], t[tallyKey{from, "", failed}])
	}
	_, err := io.WriteString(w, table)
	return err
}

// EnoughForCheck is how many calls make it all but certain that Check passes.
const EnoughForCheck = 15_000

// Check returns an error if some kind of call or outcome was too rare.
func (t AuthTally) Check() error {
	total := t[tallyKey{outcome: succeeded}] + t[tallyKey{outcome: denied}] + t[tallyKey{outcome: failed}]
	var problems []error
	require := func(key tallyKey, least int) {
		if t[key] < least {
			problems = append(problems, fmt.Errorf("%q came %d times in %d calls; want %d", key, t[key], total, least))
		}
	}

	const percent = 100
	require(tallyKey{limitedUser, "", succeeded}, 5*total/percent)
	require(tallyKey{limitedUser, "", denied}, 5*total/percent)
	require(tallyKey{administrator, "", succeeded}, 10*total/percent)
	for _, from := range []sender{anonymous, staleToken, garbageToken} {
		require(tallyKey{from, "", denied}, total/percent)
	}
	for _, method := range []string{"Range", "Put", "DeleteRange", "Txn", "UserGet", "RoleGet"} {
		require(tallyKey{limitedUser, method, succeeded}, 1)
		require(tallyKey{limitedUser, method, denied}, 1)
	}
	for op := range api.RoleRevokePermission + 1 {
		require(tallyKey{"", api.RowOf(api.Auth{Op: op}).RPC, succeeded}, 1)
	}
	return errors.Join(problems...)
}
