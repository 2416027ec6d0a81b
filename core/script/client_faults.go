package script

import "github.com/etcdscope/etcdscope/internal/msg"

// Faults that leave the cluster healthy, and that clients often mishandle.

// Reset breaks a client's connections, as a load balancer or a firewall does when it forgets them.
type Reset struct {
	Client Name
	Member Name // "": those to all members
}

// DropNext loses the next successful answer to a client. TCP cannot lose less, so it also resets that connection.
type DropNext struct {
	Client Name
	Write  bool // only the answer to a request that has changed a key counts
}

// AutoCompact has the leader compact the history up to its current revision, as its own compactor would.
type AutoCompact struct{}

// ExpireTokens ends the life of every auth token.
type ExpireTokens struct{}

func (Reset) command()        {}
func (DropNext) command()     {}
func (AutoCompact) command()  {}
func (ExpireTokens) command() {}

func (c Reset) String() string {
	if c.Member == "" {
		return "reset " + string(c.Client)
	}
	return "reset " + string(c.Client) + " " + string(c.Member)
}

func (c DropNext) String() string {
	if c.Write {
		return "drop-next-answer " + string(c.Client) + " --write"
	}
	return "drop-next-answer " + string(c.Client)
}

func (AutoCompact) String() string  { return "auto-compact" }
func (ExpireTokens) String() string { return "expire-tokens" }

// clientFault reads the arguments of these commands. It returns false for any other verb.
func (r *reader) clientFault(verb string, o options) (Command, bool) {
	switch verb {
	case "reset":
		c := Reset{Client: r.client()}
		if r.err == nil && len(r.words) > 0 {
			c.Member = r.target(r.member)
		}
		return c, true
	case "drop-next-answer":
		return DropNext{Client: r.client(), Write: o.has("--write")}, true
	case "auto-compact":
		return AutoCompact{}, true
	case "expire-tokens":
		return ExpireTokens{}, true
	}
	return nil, false
}

func (r *reader) client() Name {
	w, ok := r.next(msg.Mark("a client such as c1"))
	if _, isClient := Name(w.text).Client(); ok && !isClient {
		r.fail(w.col, "%q is not a client. Use a name such as c1.", w.text)
	}
	return Name(w.text)
}
