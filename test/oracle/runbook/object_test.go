//go:build runbook && linux

package runbook

import (
	"regexp"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

func recoverObjectScenario(o *operator) {
	o.recoverPlainKey()
	if o.round == authenticated || o.round == certified { // The API server has not been started with a user.
		return
	}
	if o.round == firstTime {
		o.forKubernetes().startAPIServer()
		o.expect(cp1, "kubectl create configmap settings --from-literal color=blue", true, "created")
	}

	const list = "kubectl get configmaps -o jsonpath='{.items[*].metadata.uid} {.items[*].data}'"
	before := o.expect(cp1, list, true, "blue")
	o.backUp()
	o.expect(cp1, "kubectl delete configmap settings", true, "deleted")
	image := o.newImage()
	o.follow(&runbook.RecoverObject, func(p *progress) {
		p.paste("object-values", "", cp1)
		p.paste("read-object", "Found", cp1)
		p.paste("check-object", "not encrypted", cp1)
		p.paste("put-object", "has the backup's value", cp1)
		p.paste("show-object", "settings", cp1)
	})
	o.expect(cp1, list, true, "^"+regexp.QuoteMeta(before)+"$")
	o.expect(cp1, "kubectl label configmap settings "+image+"=yes", true, "labeled")
	o.expectOneCluster(image, hosts...)
}

func (o *operator) recoverPlainKey() {
	o.Helper()
	o.write("/config/image", "v1")
	o.backUp()
	o.expect(cp1, "etcdctl del /config/image", true, "1")
	o.follow(runbook.RecoverObject.WithoutKubernetes(), func(p *progress) {
		p.paste("plain/object-values", "", cp1)
		p.paste("read-object", "Found /config/image", cp1)
		p.paste("put-object", "has the backup's value", cp1)
	})
	o.expectOneCluster("v1", hosts...)
	o.expect(cp1, "pgrep -cx etcd -r R,S,D; ls | grep etcd-recovery; stat -c %a recovered.json", true, "^1\n600\n$")
}

func TestRecoverFromABackupWithAForgottenPassword(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.enableAuthentication()
		o.backUp()
		o.expect(cp1, "etcdctl del /config/image && echo moss | etcdctl user passwd root --interactive=false", true, "")
		o.login = "export ETCDCTL_USER=root:moss\n"

		o.expect(cp1, "set -e\n"+runbook.Join("plain/object-values", "read-object", "put-object").Text, true, "Found")
		o.expectOneCluster("v1", hosts...)
	})
}

func TestRecoverUnusualKeys(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.expect(cp1, `set -e
			{ printf -- '-"\0'; head -c 1000000 /dev/urandom; echo; } | etcdctl put '/a "binary" value'
			etcdctl put /empty ''
			etcdctl put /leased up --lease $(etcdctl lease grant 600 | cut -d' ' -f2)`, true, "")
		o.backUp()
		recovery := func(key string) string {
			return "set -e; BACKUP=backup.db KEY=" + key + "\n" + runbook.Join("read-object", "put-object").Text
		}
		for _, key := range []string{`'/a "binary" value'`, "/empty"} {
			digest := "etcdctl get " + key + " | sha256sum"
			before := o.eventually(cp1, digest)
			o.expect(cp1, "etcdctl del "+key+"\n"+recovery(key), true, "has the backup's value")
			o.expect(cp1, digest, true, before)
		}

		o.write("/config/image", "v2")
		o.expect(cp1, recovery("/config/image"), false, "which was kept")
		o.expectOneCluster("v2", hosts...)
		o.expect(cp1, recovery("/typo/image"), false, "Similar keys:\n/config/image\n")
		o.expect(cp1, runbook.Join("put-object").Text, false, "recovered.json") // The earlier key's file is gone.
		o.expect(cp1, recovery("/leased"), false, "had a lease")
	})
}

func TestCheckObjectSaysOnlyWhatItKnows(t *testing.T) {
	optional(t)
	const oldKey, newKey = "k8s:enc:secretbox:v1:key-1:data", "k8s:enc:secretbox:v1:key-2:data"
	const same, differs, unknown = "They match", "encryption differs", "no other object"
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		for _, x := range []struct{ key, value, liveKey, liveValue, want string }{
			{"secrets/default/db", "plain", "pods/default/web", "plain", unknown},
			{"secrets/default/db", oldKey, "pods/default/web", "plain", unknown},
			{"secrets/default/db", oldKey, "secrets/default/db", oldKey, unknown},
			{"example.com/tokens/ci", "plain", "example.com/apps/web", "plain", unknown},
			{"services/specs/default/web", "plain", "services/endpoints/default/web", "plain", unknown},
			{"secrets/default/db", oldKey, "secrets/shop/tls", newKey, differs},
			{"secrets/default/db", "plain", "secrets/shop/tls", newKey, differs},
			{"secrets/default/db", oldKey, "secrets/shop/tls", oldKey, same},
			{"example.com/tokens/ci", oldKey, "example.com/tokens/web", oldKey, same},
		} {
			o.variables[cp1] = "KEY=/registry/" + x.key + "\n"
			o.write("$KEY", x.value)
			o.expect(cp1, "etcdctl get $KEY -w json | jq '.kvs[0]' >recovered.json", true, "")
			o.expect(cp1, "etcdctl del /registry/ --prefix", true, "")
			o.write("/registry/"+x.liveKey, x.liveValue)
			o.expect(cp1, runbook.Join("check-object").Text, x.want == same, x.want)
		}
	})
}
