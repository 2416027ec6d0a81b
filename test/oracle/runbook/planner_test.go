//go:build runbook && linux

package runbook

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/plan"
)

// The real programs must start with the planner's flags, and its command must work.
func TestPlanner(t *testing.T) {
	optional(t)
	for _, workload := range []string{"size=large", "size=etcd&writes=5&retention=3h&network=80ms"} {
		t.Run(workload, func(t *testing.T) {
			in, err := plan.ParseInput(workload)
			must(t, err)
			r, text := plan.Recommend(in.Plan), map[string]string{}
			for _, c := range r.Commands {
				text[c.For] = c.Text
			}
			onReal(t, func(t *testing.T, c *realCluster) {
				o := newOperator(t, c, strings.Fields(text["etcd flags"])...).forKubernetes()
				quota := strconv.FormatFloat(float64(r.Plan.Quota), 'g', -1, 64)
				o.check(cp1, "metrics", regexp.QuoteMeta("etcd_server_quota_backend_bytes "+quota+"\n"))
				for label, text := range text {
					switch label {
					case "etcd flags":
					case "kube-apiserver flags":
						o.startAPIServer(strings.Fields(text)...)
					default:
						for _, h := range hosts {
							url := "https://" + h.address() + ":2379"
							o.expect(cp1, "MEMBER_URL="+url+"\n"+text, true, "Finished defragmenting.*"+url)
						}
					}
				}
			})
		})
	}
}
