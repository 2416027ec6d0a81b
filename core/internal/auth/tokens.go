package auth

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// DefaultTTL is the default of --auth-token-ttl.
const DefaultTTL = 300 * sim.Second

const (
	prefixLength  = 16
	sweepInterval = sim.Second // etcd looks for expired tokens this often

	// maxTokens is the simulator's limit. Beyond it, the token that has been idle for longest expires early.
	maxTokens = 1000
)

// Tokens are the simple tokens that one process knows, least recently used first. Every member learns a token from the
// log, but only the member at which it is used extends its life. No timer runs: expiry is noticed at the next use.
type Tokens []token

type token struct {
	text, user string
	expires    sim.Time
}

// NewPrefix returns the random part of a token.
func NewPrefix(seed uint64) string { return letters(rng.New(seed, "token"), prefixLength) }

// TokenText returns the token that was issued at a log index.
func TokenText(prefix string, index uint64) string {
	return prefix + "." + strconv.FormatUint(index, 10)
}

// IndexOf returns the log index in a token, or 0 if the token is malformed.
func IndexOf(text string) uint64 {
	_, digits, _ := strings.Cut(text, ".")
	index, err := strconv.ParseUint(digits, 10, 64)
	if err != nil {
		return 0
	}
	return index
}

// Add issues a token.
func (t *Tokens) Add(now, ttl sim.Time, text, user string) {
	for len(*t) >= maxTokens || len(*t) > 0 && (*t)[0].expires <= now {
		*t = (*t)[1:]
	}
	nextSweep := ((now+ttl)/sweepInterval + 1) * sweepInterval
	*t = append(*t, token{text: text, user: user, expires: nextSweep})
}

// Use returns the user of a valid token, and restarts its time to live.
func (t *Tokens) Use(now, ttl sim.Time, text string) (user string, valid bool) {
	text = strings.TrimPrefix(text, "Bearer ")
	for i, known := range slices.Backward(*t) {
		if known.text == text && known.expires > now {
			*t = slices.Delete(*t, i, i+1)
			t.Add(now, ttl, text, known.user)
			return known.user, true
		}
	}
	return "", false
}

// Owner returns the user of a token that has not been forgotten yet, without extending its life.
func (t *Tokens) Owner(text string) string {
	for _, known := range *t {
		if known.text == strings.TrimPrefix(text, "Bearer ") {
			return known.user
		}
	}
	return ""
}

// Revoke invalidates a user's tokens.
func (t *Tokens) Revoke(user string) {
	*t = slices.DeleteFunc(*t, func(known token) bool { return known.user == user })
}

// Fold continues a digest. Without tokens, it leaves h as it is.
func (t *Tokens) Fold(h uint64) uint64 {
	for _, known := range *t {
		h = rng.Fold(h, rng.Name(known.text), uint64(known.expires))
	}
	return h
}
