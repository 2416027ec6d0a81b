package browser

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestADroppedManifestStartsThatCluster(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "etcd.yaml")
	manifest := "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: etcd\n    command:\n    - etcd\n" +
		"    - --name=cp-1\n    - --initial-cluster=cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380\n" +
		"    - --key-file=/etc/server.key\n    - --<b>bold</b>=1\n"
	if err := os.WriteFile(file, []byte(manifest), 0o600); err != nil {
		t.Fatal(err)
	}
	s := open(t, "", drive.Setting{})
	s.Drop(s.At("#canvas", ""), file)
	s.See("#fresh-imported", "TLS is not simulated")
	s.See("#fresh-imported", "--<b>bold</b>")

	s.ClickText("#dlg-fresh summary", "Advanced settings")
	s.Type("[name='set heartbeat-interval']", "500")
	s.ClickText("#dlg-fresh button", "Start this cluster")
	s.See("#fresh-problem", "should be at least as 5 times as --heartbeat-interval[500ms]")
	s.Type("[name='set election-timeout']", "2500")
	s.ClickText("#dlg-fresh button", "Start this cluster")
	s.See(".run-controls", "2 members")
	s.See("#scene", "cp-2")

	s.command("crash cp-2")
	s.See("#scene", "down")
	s.pause()
	s.Wait("the address to follow",
		`location.hash.includes('election-timeout=2500') && location.hash.includes('crash+n2')`)
}

func TestTheImportSaysWhatItAssumedAndWhyEtcdWouldNotStart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "config.yaml")
	if err := os.WriteFile(file, []byte("cluster-init: true\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := open(t, "", drive.Setting{})
	s.navigate("#import")
	s.Wait("the cursor to be in the field", "document.activeElement.id === 'fresh-import'")
	s.ClickText("#dlg-fresh button", "Cancel")
	s.Drop(s.At("#canvas", ""), file)
	s.See("#fresh-imported", "so 3 are assumed")
	s.Type("#fresh-import", "etcd-arg: quota-backend-bytes=8GiB")
	s.See("#fresh-imported", "--quota-backend-bytes must be an integer without a unit")
}
