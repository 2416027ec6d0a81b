package script

import (
	"strconv"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Commands about the programs that use etcd, for which etcdctl has no counterpart.

// RegisterTTL is the TTL of a registration, in seconds, unless the line gives one.
const RegisterTTL = 10

// ClientNameMax is the length of the longest name of a client.
const ClientNameMax = 24

// Register starts a service that writes a key with a lease, and keeps that lease alive.
type Register struct {
	Key, Value string
	TTL        int64 // seconds
	Again      bool  // it registers again whenever it has lost the lease
	Client     Name  // empty: the world chooses
}

// Kill is an Interrupt that cannot be caught, as with SIGKILL. Nothing is given back, so keys stay until their leases
// expire.
type Kill struct{ Client Name }

// NameClient gives a client the name under which it is shown, and by which later lines can refer to it.
type NameClient struct {
	Client Name
	Name   string
}

func (Register) command()   {}
func (Kill) command()       {}
func (NameClient) command() {}

func (c Register) String() string {
	flags := ""
	if c.TTL != RegisterTTL {
		flags = " --ttl " + strconv.FormatInt(c.TTL, 10)
	}
	return line("register", []string{c.Key, c.Value}, flags+flagIf("again", c.Again)+flagName("client", c.Client))
}

func (c Kill) String() string { return "interrupt --kill" + flagName("client", c.Client) }

func (c NameClient) String() string { return "name " + string(c.Client) + " " + c.Name }

// IsClientName reports whether a client can have a name. It must not be taken for a machine or a role in a fault.
func IsClientName(name string) bool {
	n := Name(name)
	isReserved := n.place() || n.IsRole() || n == All || n == byItself || n == "none"
	return IsMemberName(name) && len(name) <= ClientNameMax && !isReserved && isLetter(rune(name[0]))
}

func isLetter(r rune) bool { return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' }

// register reads KEY VALUE.
func (r *reader) register(o options) Register {
	const maxTTL = 24 * 60 * 60

	c := Register{TTL: RegisterTTL, Again: o.has("--again"), Client: Name(o.text("--client"))}
	col := r.column()
	c.Key = r.text(msg.Mark("a key"))
	if r.err == nil && c.Key == "" {
		r.fail(col, "The key is empty. Use one such as /services/payments-1.")
	}
	c.Value = r.text(msg.Mark("a value, such as the service's address"))

	if f := o.find("--ttl"); f.name != "" {
		c.TTL = f.number
		if r.err == nil && (c.TTL < 1 || c.TTL > maxTTL) {
			r.fail(f.col, "The TTL %q is out of range. Use 1 to %d seconds.", f.text, maxTTL)
		}
	}
	return c
}

// nameClient reads CLIENT NAME.
func (r *reader) nameClient() NameClient {
	client, ok := r.next(msg.Mark("a client such as c1"))
	if _, isClient := Name(client.text).Client(); ok && !isClient {
		r.fail(client.col, "%q is not a client. Use a name from c1 to %s. To name a member, use a setting such as "+
			"n1.name=infra1.", client.text, ClientName(ClientsMax))
	}

	name, ok := r.next(msg.Mark("a name such as payments-1"))
	if ok && !IsClientName(name.text) {
		r.fail(name.col, "A client cannot be named %q. Start with a letter, use up to %d letters, digits, dots, dashes "+
			"and underscores, and avoid words such as n1 and leader.", name.text, ClientNameMax)
	}
	return NameClient{Name(client.text), name.text}
}
