package probe

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// RPC is a call or a watch that curl makes through a member's JSON gateway. Unlike a Question, it takes time. Its
// standard output is the JSON of the responses, and its standard error is the text of the error that ended it.
type RPC struct {
	Member        int
	Service       lockservice.Request // instead of Call and Watch, if it has a Method
	Call          api.Call            // nil for a watch stream
	Watch         *watch.Request      // nil if the stream creates no watch
	Progress      int                 // how many progress requests follow the watch
	RequireLeader bool
	Token         string // the Authorization header
}
