package console_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/internal/testkit/curltest"
)

func TestLoginComesBeforeALateRefusal(t *testing.T) {
	cluster := curltest.New(t, "3.6")
	cluster.Shell("etcdctl user add root:secret; etcdctl auth enable")
	for line, want := range map[string]string{
		"etcdctl --user root:wrong lease timetolive zz":  api.ErrAuthFailed,
		"etcdctl --user root:secret lease timetolive zz": "bad lease ID",
		"etcdctl --user root:wrong lease revoke zz":      "bad lease ID",
	} {
		if got := cluster.Shell(line); !strings.Contains(got, want) {
			t.Errorf("%s printed %q; want %q", line, got, want)
		}
	}
}
