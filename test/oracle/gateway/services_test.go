package gateway

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/curltest"
)

// TestLockServices never has two contenders for a name, because the second would not return. Package live has those.
func TestLockServices(t *testing.T) {
	c := newComparison(t, "etcd-locks-")
	post := func(path, body string, args ...any) {
		c.compare(curltest.Exchange{Method: "POST", Path: "/v3/" + path, Body: fmt.Sprintf(body, args...)})
	}
	encode := func(format string, args ...any) string {
		return base64.StdEncoding.EncodeToString(fmt.Appendf(nil, format, args...))
	}

	post("election/proclaim", `{}`)
	post("election/resign", `{"leader":null}`)
	post("election/resign", `{"leader":{"lease":1}}`)
	post("election/campaign", `{"name":7}`)
	post("election/observe", `{"name":7}`)
	post("lock/unlock", `{}`)
	post("lock/lock", `{"lease":"x"}`)
	c.compare(curltest.Exchange{Method: "GET", Path: "/v3/lock/lock"})

	for range *requests / 4 {
		lease := []int{10, 11, -12}[c.generator.IntN(3)]
		name, key := encode("job%d", lease), encode("job%d/%x", lease, lease)
		value := encode("v%d", c.generator.IntN(2))
		created := c.theirs.Server.KV().Rev() - c.generator.Int64N(2)
		leader := fmt.Sprintf(`{"name":%q,"key":%q,"rev":%d,"lease":%d}`, name, key, created, lease)

		switch n := c.generator.IntN(100); {
		case n < 15:
			post("lease/grant", `{"ID":%d,"TTL":600}`, lease)
		case n < 20:
			post("lease/revoke", `{"ID":%d}`, lease)
		case n < 30:
			post("lock/lock", `{"name":%q,"lease":%d}`, name, lease)
		case n < 40:
			post("lock/unlock", `{"key":%q}`, key)
		case n < 55:
			post("election/campaign", `{"name":%q,"lease":%d,"value":%q}`, name, lease, value)
		case n < 72:
			post("election/proclaim", `{"leader":%s,"value":%q}`, leader, value)
		case n < 87:
			post("election/resign", `{"leader":%s}`, leader)
		case n < 97:
			post("election/leader", `{"name":%q}`, name)
		default:
			post("election/observe", `{"name":%q}`, name)
		}
	}
	c.save()
}
