package server

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
)

// As sends a call, an At or a Watch with a token. Each side has its own text for a token, so Token is the name that a
// Login gave it. Any other text is sent as it is. A stream keeps the token of its first Watch.
type As struct {
	Token string
	Op    any
}

// Login authenticates at a member, and keeps the token under the name Token.
type Login struct {
	Member                int // counted from 1; 0 is the first too
	User, Password, Token string
}

const (
	root = "root"
	// bearer may come before a token.
	bearer = "Bearer "
	// markerToken names the token with which the comparison itself writes markerKey.
	markerToken = "marker"
	// tokenTTL is in seconds. No token may expire, because the two sides have different clocks.
	tokenTTL = 1_000_000
)

// doAs carries out an operation with a token on both sides, and compares the answers.
func (p *pair) doAs(token string, op any) (answer, error) {
	switch op := op.(type) {
	case Watch:
		return p.watchAs(token, op)
	case At:
		return p.askAs(op.Member, token, op.Call)
	case api.Compaction:
		if err := p.gather(); err != nil { // as in do
			return answer{}, err
		}
	case Login:
		return p.login(token, op)
	}

	call, isCall := op.(api.Call)
	if !isCall {
		return answer{}, fmt.Errorf("a %T cannot have a token", op)
	}
	return p.askAs(1, token, call)
}

func (p *pair) login(token string, l Login) (answer, error) {
	a, err := p.askAs(max(1, l.Member), token, api.Auth{Op: api.Authenticate, User: l.User, Password: l.Password})
	if err != nil || a.Err != "" {
		return a, err
	}
	p.ours.names().nameToken(l.Token)
	p.theirs.names().nameToken(l.Token)
	return a, nil
}

// noteRootPassword remembers the password that a successful call has given to root.
func (p *pair) noteRootPassword(call api.Call) {
	c, isAuth := call.(api.Auth)
	if isAuth && c.User == root && (c.Op == api.UserAdd || c.Op == api.UserChangePassword) {
		p.rootPassword = c.Password
	}
}

// putMarker writes markerKey, and logs in as root if that is necessary.
func (p *pair) putMarker() (answer, error) {
	a, err := p.askAs(1, markerToken, api.Put{Key: markerKey})
	if err != nil || a.Err != api.ErrInvalidAuthToken {
		return a, err
	}

	a, err = p.login("", Login{User: root, Password: p.rootPassword, Token: markerToken})
	if err != nil {
		return a, err
	}
	if a.Err != "" {
		return a, fmt.Errorf("root cannot log in: %s", a.Err)
	}
	return p.askAs(1, markerToken, api.Put{Key: markerKey})
}

// tokenNames are the tokens that one side has issued.
type tokenNames struct {
	newest string
	texts  map[string]string // by name
}

// nameToken gives a name to the newest token.
func (n *names) nameToken(name string) {
	if n.tokens.texts == nil {
		n.tokens.texts = map[string]string{}
	}
	n.tokens.texts[name] = n.tokens.newest
}

// token returns the text to send for the Token of an As.
func (n *names) token(name string) string {
	bare := strings.TrimPrefix(name, bearer)
	if text, known := n.tokens.texts[bare]; known {
		return strings.TrimSuffix(name, bare) + text
	}
	return name
}

var simpleToken = regexp.MustCompile(`^[a-zA-Z]{16}\.([0-9]+)$`)

// plainToken replaces the random letters of a token, which cannot be compared. Its form and its log index can.
func (n *names) plainToken(text string) string {
	match := simpleToken.FindStringSubmatch(text)
	if match == nil {
		return text
	}
	index, err := strconv.ParseUint(match[1], 10, 64)
	if err != nil {
		return text
	}
	return fmt.Sprintf("LETTERS.%d", index-n.index)
}

func (n *names) plainAuth(b api.AuthReply) api.AuthReply {
	b.Token = n.plainToken(b.Token)
	b.Users = nilIfEmpty(b.Users)
	b.Roles = nilIfEmpty(b.Roles)
	b.Permissions = nilIfEmpty(b.Permissions)
	return b
}

func nilIfEmpty[T any](list []T) []T {
	if len(list) == 0 {
		return nil
	}
	return list
}
