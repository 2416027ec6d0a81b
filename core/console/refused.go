package console

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/script"
)

// refuse prints a refusal, or begins the login that comes before it.
func (t turn) refuse(c script.Refused, g *Given) {
	id := t.begin(c, ctl.Options{})
	if c.Login.Connection.User == "" {
		t.print(id, Printed{text: &c.Refusal, Done: true})
		return
	}

	a := client.Ask{
		Purpose:    client.Purpose{Task: id},
		Call:       api.Auth{Op: api.Authenticate, User: c.Login.Connection.User, Password: c.Login.Connection.Password},
		Endpoints:  g.Endpoints,
		Options:    client.Options(c.Login.Connection),
		NoDeadline: true,
	}
	if !c.OpensStream { // The call itself is the only login.
		a.Options.User = ""
		a.Options.Password = ""
	}
	if c.Login.Connection.DialTimeout >= 0 {
		a.Deadline = t.Now + cmp.Or(c.Login.Connection.DialTimeout, script.DefaultDialTimeout)
	}
	t.ask(a)
}

// refusalAfterLogin is what a refused command prints when its login has ended, with an error or without.
func refusalAfterLogin(c script.Refused, err string) (stdout, stderr string, exit int) {
	if err != "" && err != api.ErrAuthNotEnabled {
		return failedLogin(nil, err)
	}
	return c.Stdout, c.Stderr, c.Exit
}
