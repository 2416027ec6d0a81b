package server

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// authGenerator sends a generator's operations as random users, and mixes in calls of the Auth service. It follows the
// answers just enough to know passwords and tokens, and never locks root out.
type authGenerator struct {
	*generator
	planned   []any // operations that come next
	enabled   bool
	passwords map[string]string           // by user
	admins    map[string]bool             // the users with the root role
	granted   map[string][]api.Permission // by role; some may have been revoked
	current   map[string]string           // the name of each user's valid token
	stale     []string                    // the names of tokens that have been invalidated
	owners    map[string]string           // the user of each valid token
	logins    int
	streams   []string // the token of each watch stream
	tally     AuthTally
}

var (
	limitedUsers = []string{"mina", "omar", "zoë"}
	limitedRoles = []string{"shop", "ops", "audit"}

	// None of these names a future log index, for which a member would wait.
	garbageTokens = []string{"garbage", "abcdefghijklmnop.1", "a.b", "a.1.999999999", ".", bearer + "x", "a.-1"}

	longestPassword = strings.Repeat("p", 72) // that bcrypt takes
)

// Percentages of the operations in a run.
const (
	authCalls   = 18
	enableAgain = 3 // while authentication is off
	anyLogins   = 3
	leaseCalls  = 10 // in addition to the phases that have them
)

func newAuthGenerator(base *generator, tally AuthTally) *authGenerator {
	g := &authGenerator{
		generator: base, tally: tally, passwords: map[string]string{}, admins: map[string]bool{},
		granted: map[string][]api.Permission{}, current: map[string]string{}, owners: map[string]string{},
	}
	for i, user := range limitedUsers {
		role := limitedRoles[i]
		g.plan(api.Auth{Op: api.UserAdd, User: user, Password: g.password()}, api.Auth{Op: api.RoleAdd, Role: role})
		g.plan(api.Auth{Op: api.UserGrantRole, User: user, Role: role})
		// Only a stream that can watch markerKey has its events compared.
		g.plan(api.Auth{Op: api.RoleGrantPermission, Role: role, Permission: api.Permission{Key: markerKey}})
		for range 3 {
			g.plan(api.Auth{Op: api.RoleGrantPermission, Role: role, Permission: g.permission()})
		}
	}
	return g
}

func (g *authGenerator) plan(ops ...any) { g.planned = append(g.planned, ops...) }

func (g *authGenerator) next() any {
	switch {
	case len(g.planned) > 0:
		op := g.planned[0]
		g.planned = g.planned[1:]
		return op
	case g.enabled && g.current[root] == "":
		return g.login(root, g.passwords[root])
	case !g.enabled && g.yes(enableAgain):
		return api.Auth{Op: api.AuthEnable}
	case g.yes(anyLogins):
		return As{g.anyToken(), g.anyLogin()}
	case g.yes(authCalls):
		return g.administer()
	}

	for _, user := range limitedUsers {
		if password, known := g.passwords[user]; known && g.enabled && g.current[user] == "" && g.yes(20) {
			return g.login(user, password)
		}
	}
	return g.sign(g.ordinary())
}

// ordinary draws an operation outside the Auth service.
func (g *authGenerator) ordinary() any {
	if g.only == nil && g.n(200) == 0 {
		return g.anywhere(pick[api.Call](&g.draw, api.Defragment{}, api.Snapshot{}))
	}
	for {
		op := g.generator.next()
		if _, isCall := callOf(op).(api.Call); isCall && g.allowed("lease") && g.yes(leaseCalls) {
			op = g.anywhere(g.leaseCall())
		}
		// A short lease would expire in real time if its revocation were denied.
		if grant, isGrant := callOf(op).(api.LeaseGrant); !isGrant || grant.TTL >= longTTL {
			return op
		}
	}
}

// leaseCall keeps keys attached to leases, because those decide who may use a lease.
func (g *authGenerator) leaseCall() api.Call {
	if len(g.leases) == 0 {
		return g.grant(1)
	}
	id := pick(&g.draw, g.leases[max(0, len(g.leases)-3):]...)
	put := api.Put{Key: g.key(), Lease: id}
	return pick[api.Call](&g.draw, put, put, put, put, g.grant(id), api.LeaseRevoke{ID: id}, api.LeaseKeepAlive{ID: id},
		api.LeaseTimeToLive{ID: id, Keys: true}, api.LeaseLeases{})
}

// sign chooses who sends an operation.
func (g *authGenerator) sign(op any) any {
	switch op := op.(type) {
	case Gather:
		return op
	case Cancel:
		op.Stream = g.n(max(1, len(g.streams)))
		return op
	case Progress:
		return Progress{g.n(max(1, len(g.streams)))}
	case Watch:
		if len(g.streams) == 0 || g.yes(50) {
			op.Stream = g.streamOf(g.anyToken())
		} else {
			op.Stream = g.n(len(g.streams))
		}
		return As{g.streams[op.Stream], op}
	}
	if alarm, is := callOf(op).(api.Alarm); is && alarm.Action == api.AlarmDeactivate && g.yes(80) {
		return As{g.current[root], op} // Otherwise alarms would fail most calls.
	}
	if g.group > 1 && release.TxnReadSplitsMembers {
		op = withoutReads(op)
	}
	return As{g.anyToken(), op}
}

// withoutReads removes the ranges from a transaction that writes. See TestDeniedReadSplitsMembers.
func withoutReads(op any) any {
	if at, ok := op.(At); ok {
		at.Call = withoutReads(at.Call).(api.Call)
		return at
	}
	txn, isTxn := op.(api.Txn)
	if !isTxn || txn.ReadOnly() {
		return op
	}

	isRange := func(call api.Call) bool {
		_, is := call.(api.Range)
		return is
	}
	txn.Success = slices.DeleteFunc(slices.Clone(txn.Success), isRange)
	txn.Failure = slices.DeleteFunc(slices.Clone(txn.Failure), isRange)
	return txn
}

func (g *authGenerator) streamOf(token string) int {
	if !slices.Contains(g.streams, token) {
		g.streams = append(g.streams, token)
	}
	return slices.Index(g.streams, token)
}

// anyToken draws the Token of an As.
func (g *authGenerator) anyToken() string {
	token := g.current[pick(&g.draw, limitedUsers...)]
	switch k := g.n(100); {
	case k < 6:
		return ""
	case k < 9:
		return pick(&g.draw, garbageTokens...)
	case k < 14 && len(g.stale) > 0:
		recent := g.stale[max(0, len(g.stale)-4):]
		return pick(&g.draw, recent...)
	case k < 38 || token == "":
		token = g.current[root]
	}
	if token != "" && g.yes(3) {
		return bearer + token
	}
	return token
}

func (g *authGenerator) anywhere(call api.Call) any {
	if g.group > 1 {
		return At{1 + g.n(g.group), call}
	}
	return call
}

func (g *authGenerator) login(user, password string) Login {
	g.logins++
	return Login{1 + g.n(max(1, g.group)), user, password, fmt.Sprintf("login-%d", g.logins)}
}

func (g *authGenerator) anyLogin() Login {
	user := g.user()
	if g.yes(40) {
		return g.login(user, g.password())
	}
	return g.login(user, g.passwords[user])
}

func (g *authGenerator) user() string {
	if g.yes(20) {
		return pick(&g.draw, root, root, "", "guest")
	}
	return pick(&g.draw, limitedUsers...)
}

func (g *authGenerator) role() string {
	if g.yes(15) {
		return pick(&g.draw, root, "", "spare")
	}
	return pick(&g.draw, limitedRoles...)
}

func (g *authGenerator) password() string {
	if g.yes(15) {
		return pick(&g.draw, "", longestPassword, longestPassword+"x", "two words")
	}
	return pick(&g.draw, "secret", "Secret", "pässword")
}

// permission draws valid and invalid ranges, and enough wide ones for transactions to be permitted.
func (g *authGenerator) permission() api.Permission {
	p := api.Permission{Type: pick(&g.draw, api.PermitRead, api.PermitWrite, api.PermitReadWrite, api.PermitReadWrite)}
	if g.yes(35) {
		p.Key = pick(&g.draw, "a", "a", "b", "c", mvcc.FromKey)
		p.End = pick(&g.draw, "b", "c", "f", mvcc.FromKey)
		return p
	}
	p.Key, p.End = g.span(60)
	return p
}

// authMix has how often each method is drawn. Additions outnumber removals, so that most users can do something.
var authMix = [...]int{
	api.AuthEnable: 2, api.AuthDisable: 1, api.AuthStatus: 6,
	api.UserAdd: 12, api.UserDelete: 2, api.UserGet: 10, api.UserChangePassword: 4, api.UserList: 4,
	api.UserGrantRole: 16, api.UserRevokeRole: 6,
	api.RoleAdd: 10, api.RoleDelete: 1, api.RoleGet: 14, api.RoleList: 4,
	api.RoleGrantPermission: 26, api.RoleRevokePermission: 10,
}

func (g *authGenerator) method() api.AuthOp {
	var ops []api.AuthOp
	for op, weight := range authMix {
		ops = append(ops, slices.Repeat([]api.AuthOp{api.AuthOp(op)}, weight)...)
	}
	return pick(&g.draw, ops...)
}

// administer draws a call of the Auth service, usually from root.
func (g *authGenerator) administer() any {
	op := g.anywhere(g.authCall(g.method()))
	if g.yes(50) {
		return As{g.current[root], op}
	}
	return As{g.anyToken(), op}
}

func (g *authGenerator) authCall(op api.AuthOp) api.Auth {
	c := api.Auth{Op: op}
	switch op {
	case api.UserAdd, api.UserChangePassword:
		c.User = g.user()
		c.Password = g.password()
		c.NoPassword = op == api.UserAdd && c.User != root && g.yes(10)
		if c.User == root && c.Password == "" {
			c.Password = "secret"
		}
	case api.UserDelete, api.UserGet:
		c.User = g.user()
	case api.UserGrantRole, api.UserRevokeRole:
		c.User = g.user()
		c.Role = g.role()
		if op == api.UserRevokeRole && g.admins[c.User] {
			c.Role = root
		}
	case api.RoleAdd, api.RoleDelete, api.RoleGet:
		c.Role = g.role()
	case api.RoleGrantPermission, api.RoleRevokePermission:
		c.Role = g.role()
		c.Permission = g.permission()
		if earlier := g.granted[c.Role]; len(earlier) > 0 && g.yes(50) && (op == api.RoleRevokePermission || g.yes(30)) {
			same := pick(&g.draw, earlier...)
			c.Permission.Key = same.Key
			c.Permission.End = same.End
		}
	}
	return c
}

// callOf returns an operation without its token and its member.
func callOf(op any) any {
	if as, ok := op.(As); ok {
		op = as.Op
	}
	if at, ok := op.(At); ok {
		return at.Call
	}
	return op
}

func (g *authGenerator) onAnswer(op any, a answer) {
	as, _ := op.(As)
	call := callOf(op)
	g.tally.count(g.sender(as.Token), call, a)

	switch c := call.(type) {
	case Login:
		if a.Err == "" {
			g.current[c.User] = c.Token
			g.owners[c.Token] = c.User
		}
	case api.Auth:
		g.onAuth(c, a.Err)
	case api.LeaseRevoke:
		if a.Err == "" {
			g.leases = slices.DeleteFunc(g.leases, func(id int64) bool { return id == c.ID })
		}
	default:
		g.generator.onAnswer(call, a)
	}
}

func (g *authGenerator) sender(token string) sender {
	token = strings.TrimPrefix(token, bearer)
	user, valid := g.owners[token]
	switch {
	case !g.enabled:
		return withAuthOff
	case token == "":
		return anonymous
	case slices.Contains(g.stale, token):
		return staleToken
	case !valid:
		return garbageToken
	case g.admins[user]:
		return administrator
	}
	return limitedUser
}

func (g *authGenerator) onAuth(c api.Auth, err string) {
	enable := api.Auth{Op: api.AuthEnable}
	switch err {
	case "":
		g.onAuthSuccess(c)
	case api.ErrRootUserNotExist:
		g.plan(api.Auth{Op: api.UserAdd, User: root, Password: "secret"}, enable)
	case api.ErrRootRoleNotExist:
		g.plan(api.Auth{Op: api.UserGrantRole, User: root, Role: root}, enable)
	}
}

func (g *authGenerator) onAuthSuccess(c api.Auth) {
	switch c.Op {
	case api.AuthEnable:
		g.enabled = true
	case api.AuthDisable:
		g.enabled = false
		for _, user := range slices.Concat(limitedUsers, []string{root, "guest"}) {
			g.logOut(user)
		}
	case api.UserAdd, api.UserChangePassword:
		g.passwords[c.User] = c.Password
		g.logOut(c.User)
	case api.UserDelete:
		delete(g.passwords, c.User)
		delete(g.admins, c.User)
		g.logOut(c.User)
	case api.UserGrantRole, api.UserRevokeRole:
		if c.Role == root {
			g.admins[c.User] = c.Op == api.UserGrantRole
		}
	case api.RoleDelete:
		if c.Role == root {
			clear(g.admins)
		}
	case api.RoleGrantPermission:
		g.granted[c.Role] = append(g.granted[c.Role], c.Permission)
	}
}

// logOut notes that a user's tokens are no longer valid.
func (g *authGenerator) logOut(user string) {
	for _, token := range slices.Sorted(maps.Keys(g.owners)) {
		if g.owners[token] == user {
			g.stale = append(g.stale, token)
			delete(g.owners, token)
		}
	}
	delete(g.current, user)
}
