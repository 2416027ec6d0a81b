package ctl

import (
	"flag"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
)

var authEvery = flag.Int("lines-auth", 2, "one in so many batches of lines turns authentication on; 0 is none")

// authSetup begins a batch with authentication. Mina may use the keys from a to c, and Omar may read all.
var authSetup = []string{
	"user add root:pw", "user add mina:pw", "user add omar:pw", "role add shop", "role add audit",
	"role grant-permission shop readwrite a c", "role grant-permission audit read a --from-key",
	"user grant-role mina shop", "user grant-role omar audit", "auth enable",
}

var authForms = []form{
	{"auth enable", "", "", 3}, {"auth disable", "", "", 1}, {"auth status", "", "", 3},
	{"user add", "account", "--no-password --new-user-password=password --interactive=false", 3},
	{"user add", "user", "--no-password --new-user-password=password --interactive=false --interactive=false", 3},
	{"user passwd", "user", "--interactive=false", 3},
	{"user delete", "user", "", 1}, {"user get", "anyuser", "--detail", 6}, {"user list", "", "", 3},
	{"user grant-role", "user role", "", 5}, {"user revoke-role", "user role", "", 2},
	{"role add", "role", "", 3}, {"role delete", "role", "", 1}, {"role get", "role", "", 7}, {"role list", "", "", 3},
	{"role grant-permission", "role permission bound bound?", "--prefix --from-key", 9},
	{"role revoke-permission", "role bound bound?", "--prefix --from-key", 5},
	{"user", "word?", "", 1}, {"role", "word?", "", 1}, {"auth", "word?", "", 1},
}

// Root's password never changes, so that a batch is not locked out.
var authValues = map[string][]string{
	"user":       {"mina", "mina", "omar", "omar", "zoë", "a b", "a:b", ""},
	"anyuser":    {"mina", "mina", "omar", "root", "zoë", ""},
	"account":    {"mina:pw", "omar:pw", "zoë:pw", "zoë:", ":pw", "a:b:c", "long:" + strings.Repeat("p", 73)},
	"password":   {"pw", "pw", "pw", "pw", "other", "two words", ""},
	"role":       {"shop", "shop", "shop", "audit", "audit", "root", `<é&"`, ""},
	"permission": {"read", "write", "readwrite", "readwrite", "READ", "ReadWrite", "all", ""},
	"bound":      {"a", "a", "a", "b", "c", "c", "zz", "", "é", "\xff", "a\xff", "a b"},
}

// sttyErrors come from the system's stty, which etcdctl runs around a password prompt, because its input is a pipe.
var sttyErrors = regexp.MustCompile(`(?m)^stty: .*\n`)

// setupLine returns a line of authSetup.
func setupLine(text string) typedLine {
	return typedLine{script.Line{Argv: strings.Fields("etcdctl --endpoints http://ADDR " + text)}}
}

// authLine makes a line for a batch with authentication.
func (g *lines) authLine(leases int) typedLine {
	var l typedLine
	user := g.pick([]string{"root", "mina", "mina", "omar"})
	if g.chance(45) {
		f := g.formOf(authForms)
		l = g.lineOf(f, leases)
		if f.words == "user add" || f.words == "user passwd" {
			l.Stdin = g.newPassword()
		}
		if g.chance(60) {
			user = "root"
		}
	} else {
		l = g.line(leases)
	}
	g.logIn(&l, user)
	l.Piped = l.Stdin != ""
	return l
}

// newPassword makes the input of user add or user passwd, which reads one word or two lines.
func (g *lines) newPassword() string {
	if g.chance(70) {
		return "pw\npw\n"
	}
	return g.pick([]string{"", "\n", "pw", "pw\n", "pw\npw", "pw\nother\n", " pw \npw\n", "a b\na b\n", "pw\r\npw\r\n"})
}

// logIn gives a line credentials, in one of the ways that etcdctl takes them.
func (g *lines) logIn(l *typedLine, user string) {
	password := "pw"
	if g.chance(6) {
		password = g.value("password")
	}
	if g.chance(3) {
		user = g.value("user")
	}

	var flags []string
	switch k := g.random.IntN(20); {
	case k == 0: // anonymous
	case k == 1:
		l.Env = append(l.Env, "ETCDCTL_USER="+user+":"+password)
	case k == 2:
		l.Env = append(l.Env, "ETCDCTL_PASSWORD="+password, "ETCDCTL_USER="+user)
	case k == 3 && l.Stdin == "":
		flags = []string{"--user", user}
		l.Stdin = password + "\n"
	case k < 8:
		flags = []string{"--user", user, "--password=" + password}
	default:
		flags = []string{"--user=" + user + ":" + password}
	}
	l.Argv = slices.Insert(l.Argv, 1, flags...)
}

// mayWaitLong reports whether a line is a keep-alive that, if it is denied, is retried for a dial timeout of its own.
func mayWaitLong(r script.Reading) bool {
	c, keeps := r.Command.(script.KeepAlive)
	return keeps && c.Connection.DialTimeout != 0
}

// authCounts are the outcomes of the lines that reached a member with authentication on.
type authCounts struct{ lines, succeeded, denied, failedLogins int }

func (c *authCounts) add(p printed) {
	c.lines++
	switch {
	case strings.Contains(p.stderr, api.ErrPermissionDenied):
		c.denied++
	case strings.Contains(p.stderr, api.ErrAuthFailed):
		c.failedLogins++
	case p.exit == 0:
		c.succeeded++
	}
}

// check fails the test if too few of its lines have tested permissions.
func (c *authCounts) check(t *testing.T, total int) {
	t.Logf("%d lines reached a member with authentication on: %d succeeded, %d were denied, %d could not log in",
		c.lines, c.succeeded, c.denied, c.failedLogins)
	if *authEvery > 0 && min(c.succeeded, c.denied) < total / *authEvery / 100 {
		t.Error("Too few lines test permissions.")
	}
}
