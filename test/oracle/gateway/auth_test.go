package gateway

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/internal/testkit/curltest"
)

func TestAuth(t *testing.T) {
	c := newComparison(t, "etcd-auth-")
	g := authGenerator{generator: c.generator, owners: map[string]string{}, newest: map[string]int{}}
	g.planned = g.setup()

	var permitted, denied int
	for range *requests {
		g.revision = c.theirs.Server.KV().Rev()
		enabled := c.theirs.Server.AuthStore().IsAuthEnabled()
		e := g.next(enabled)
		response := c.compare(e)
		g.onResponse(e, response)

		switch {
		case !enabled || g.owners[e.Authorization] == "" || g.owners[e.Authorization] == "root":
		case strings.Contains(response, api.ErrPermissionDenied):
			denied++
		case strings.HasSuffix(response, " 200"):
			permitted++
		}
	}
	c.save()

	t.Logf("Of %d requests, limited users were permitted %d and denied %d.", *requests, permitted, denied)
	if min(permitted, denied) < *requests/50 {
		t.Error("Too few requests test permissions.")
	}
}

// authGenerator adds the Authorization header to a generator's requests, and mixes in those of /v3/auth/. Root's
// password never changes, so that it cannot be locked out.
type authGenerator struct {
	*generator
	planned []curltest.Exchange
	owners  map[string]string // the user of each token, by its name
	newest  map[string]int    // the number of each user's token, until it is found to be invalid
	user    string            // who sends the current request
}

var users = []string{"root", "mina", "omar"}

func post(path, body string) curltest.Exchange {
	return curltest.Exchange{Method: "POST", Path: "/v3/auth/" + path, Body: body}
}

func (g *authGenerator) setup() []curltest.Exchange {
	list := []curltest.Exchange{post("enable", "{}"), post("authenticate", `{"name":"root"}`)}
	for _, user := range users {
		list = append(list, post("user/add", fmt.Sprintf(`{"name":%q,"password":"pw"}`, user)))
	}
	return append(list,
		post("enable", "{}"),
		post("user/grant", `{"user":"root","role":"root"}`),
		post("role/add", `{"name":"shop"}`),
		post("role/grant", `{"name":"shop","perm":{"permType":"READWRITE","key":"YQ==","range_end":"Yw=="}}`),
		post("user/grant", `{"user":"mina","role":"shop"}`),
		post("user/grant", `{"user":"omar","role":"shop"}`),
		post("enable", ""))
}

func (g *authGenerator) next(enabled bool) curltest.Exchange {
	if len(g.planned) > 0 {
		e := g.planned[0]
		g.planned = g.planned[1:]
		return e
	}
	if !enabled && g.oneIn(8) {
		g.planned = g.setup()
	}

	g.user = users[g.IntN(len(users))]
	if enabled && g.newest[g.user] == 0 && (g.user == "root" || g.oneIn(4)) {
		return post("authenticate", fmt.Sprintf(`{"name":%q,"password":"pw"}`, g.user))
	}

	e := g.request()
	if g.oneIn(3) {
		e = g.authRequest()
	}
	e.Authorization = g.authorization(g.user)
	return e
}

func (g *authGenerator) authorization(user string) string {
	switch k := g.IntN(20); {
	case k == 0:
		return ""
	case k == 1: // None of these names a future log index, for which a member would wait.
		return []string{"garbage", "abcdefghijklmnop.1", "Basic cm9vdDpwdw==", "Bearer x"}[g.IntN(4)]
	case k == 2 && len(g.owners) > 0:
		return curltest.TokenName(1 + g.IntN(len(g.owners)))
	case g.newest[user] == 0:
		return ""
	case k == 3:
		return g.pick("Bearer bearer") + " " + curltest.TokenName(g.newest[user])
	}
	return curltest.TokenName(g.newest[user])
}

func (g *authGenerator) authRequest() curltest.Exchange {
	user := g.pick(`"mina" "mina" "omar" "omar" "zoë" ""`)
	role := g.pick(`"shop" "shop" "shop" "ops" "ops" "<&>" ""`)
	password := g.pick(`"pw" "pw" "pw" "pw" "other" ""`)
	end := g.pick(`"" "" "AA==" "Yw==" "YQ=="`)

	path := g.pick("enable status authenticate user/add user/add user/get user/list user/changepw user/grant " +
		"user/grant user/revoke role/add role/get role/get role/list role/grant role/grant role/revoke rare")
	if path == "rare" {
		path = g.pick("disable user/delete role/delete")
	}
	switch path {
	case "authenticate", "user/changepw":
		return post(path, g.object("name", user, "password", password))
	case "user/add":
		options := g.object("no_password", g.flag())
		return post(path, g.object("name", user, "password", password, "options?", options))
	case "user/get", "user/delete":
		return post(path, g.object("name", user))
	case "user/grant":
		return post(path, g.object("user", user, "role", role))
	case "user/revoke":
		return post(path, g.object("name", user, "role", role))
	case "role/add":
		return post(path, g.object("name", role))
	case "role/get", "role/delete":
		return post(path, g.object("role", role))
	case "role/grant":
		kind := g.pick(`"READ" "WRITE" "READWRITE" 1 2 "write"`)
		perm := g.object("permType", kind, "key", g.key(), "range_end", end)
		g.careless = false // A grant without "perm" is not simulated.
		return post(path, g.object("name", role, "perm", perm))
	case "role/revoke":
		return post(path, g.object("role", role, "key", g.key(), "range_end", end))
	}
	return post(path, g.object())
}

func (g *authGenerator) onResponse(e curltest.Exchange, response string) {
	number := len(g.owners) + 1
	if strings.Contains(response, `"token":"`+curltest.TokenName(number)) {
		named := func(user string) bool { return strings.Contains(e.Body, user) }
		user := "another"
		if i := slices.IndexFunc(users, named); i >= 0 {
			user = users[i]
		}
		g.owners[curltest.TokenName(number)] = user
		g.newest[user] = number
	}
	if strings.Contains(response, api.ErrInvalidAuthToken) && e.Authorization == curltest.TokenName(g.newest[g.user]) {
		delete(g.newest, g.user)
	}
}
