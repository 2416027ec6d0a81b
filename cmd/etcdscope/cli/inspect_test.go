//go:build !js

package cli

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
	"unicode"

	"github.com/gofrs/flock"

	"github.com/etcdscope/etcdscope/internal/testkit/snapshottest"
)

// The sample was made by Kubernetes on etcd 3.4, and its figures come from a server that was restored from it.
func TestInspectSample(t *testing.T) {
	scratch := t.TempDir()
	t.Setenv("TMPDIR", scratch)
	code, out, errs := terminal("", "inspect", "../../../static/snapshot/sample.bin", "-json")
	var got, want map[string]any
	truth, err := os.ReadFile("testdata/snapshot-sample.json")
	if err := errors.Join(err, json.Unmarshal(truth, &want), json.Unmarshal([]byte(out), &got)); err != nil || code != ok {
		t.Fatal(code, err, errs)
	}
	want["checksum"], want["summary"] = "ok", "One ConfigMap's history is 53% of this database."
	for _, field := range []string{"revision", "compactRevision", "total", "byResource", "leases", "keysWithLease",
		"fileBytes", "checksum", "summary"} {
		if !reflect.DeepEqual(got[field], want[field]) {
			t.Errorf("%s: got %v, want %v", field, got[field], want[field])
		}
	}
	if left, _ := os.ReadDir(scratch); len(left) > 0 {
		t.Errorf("the unpacked file was left behind: %v", left)
	}
}

func TestInspect(t *testing.T) {
	const secret, odd = "/registry/secrets/shop/web", "/odd\x1b[2J\n\xff\u202e"
	content := (&snapshottest.Builder{}).Put("/image", "v1").Put("/image", "v2").Delete("/image").
		Put(odd, "a\x1b]0;title\u009b").Fill("/registry/configmaps/shop/", 1, 100, 20_000).
		Put("/registry/configmaps/shop/0", snapshottest.Object("ConfigMap", "private-agent\x1b", "private-setting")).
		Put(secret, snapshottest.Object("Secret", "helm", "private-password")).
		Put(secret+"-json", `{"apiVersion":"v1","kind":"Secret","data":{"a":"private-password"}}`).
		Set("members", "a1", `{"name":"private-host\u001b","peerURLs":["https://private"]}`).Bytes(t)
	dir := t.TempDir()
	file, cut := filepath.Join(dir, "backup.db"), filepath.Join(dir, "cut.db")
	if err := errors.Join(os.WriteFile(file, content, 0o400), os.WriteFile(cut, content[:500_000], 0o400),
		os.WriteFile(file+".empty", nil, 0o400)); err != nil {
		t.Fatal(err)
	}
	if lock := flock.New(file); runtime.GOOS != "windows" { // A running etcd holds this lock.
		if err := lock.Lock(); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = lock.Unlock() }()
	}
	for _, c := range []struct {
		args      []string
		code      int
		want, not string
	}{
		{[]string{file}, ok, `written by private-agent\x1b`, "private-password"},
		{[]string{file}, ok, "unset ETCDCTL_ENDPOINTS\n\n     etcdctl now talks to 127.0.0.1:2379", "unpacked"},
		{[]string{"-json", file}, ok, `"finding": "hot-key"`, "private"},
		{[]string{file, "-json", "--skip-hash-check"}, ok, `"checksum": "unchecked"`, "null"},
		{[]string{file, "--skip-hash-check"}, ok, "not been verified", "Yes"},
		{[]string{file, "--script"}, ok, "etcdctl defrag", "shop"},
		{[]string{file, "--find", "deleted"}, ok, "/image", "/odd"},
		{[]string{file, "--find", "odd"}, ok, `/odd\x1b[2J\n\xff\u202e`, "/image"},
		{[]string{file, "--key", `/odd\x1b[2J\n\xff\u202e`}, ok, `a\x1b]0;title\u009b`, ""},
		{[]string{file, "--key", "/registry/configmaps/shop/0"}, ok, "private-setting", ""},
		{[]string{file, "--key", secret}, ok, "kind: Secret", "private"},
		{[]string{file, "--key", secret + "-json"}, ok, "kind: Secret", "private"},
		{[]string{file, "--key", secret, "--show-secret"}, ok, "private-password", ""},
		{[]string{file, "--key", "/image", "--rev", "2", "--raw"}, ok, "v1", "\n"},
		{[]string{file, "--key", "/image", "--raw"}, usage, "deleted at revision 4", ""},
		{[]string{file, "--key", "/image"}, ok, "use --rev 3.", ""},
		{[]string{file, "--key", "/image", "--rev", "1"}, usage, "only from revision 2", ""},
		{[]string{file, "--key", "image"}, usage, "use --find", ""},
		{[]string{file, "--key", secret, "-json"}, usage, "only one of", ""},
		{[]string{file, "--key", secret, "--raw"}, usage, "add --show-secret", "private"},
		{[]string{file + ".empty"}, bad, "it is empty", ""},
		{[]string{cut}, bad, "cut off", "Yes"},
		{[]string{cut, "--key", "/image", "--rev", "3"}, bad, "v2", ""},
		{[]string{dir}, usage, "member/snap/db", ""},
		{nil, usage, "one snapshot", ""},
	} {
		code, out, errs := terminal("", append([]string{"inspect"}, c.args...)...)
		out += errs
		if code != c.code || !strings.Contains(out, c.want) || c.not != "" && strings.Contains(out, c.not) ||
			strings.ContainsFunc(out, func(r rune) bool { return r != '\n' && !unicode.IsPrint(r) }) {
			t.Errorf("%v: got %d, want %d and %q without %q in:\n%s", c.args, code, c.code, c.want, c.not, out)
		}
	}
	if code, out, _ := terminal("", "diagnose", file); code != ok || !strings.HasPrefix(out, "One ConfigMap's history") {
		t.Errorf("diagnose did not hand the snapshot over: %d, %s", code, out)
	}
	if _, out, errs := terminal(string(content), "diagnose", "-json"); out != "" || !strings.Contains(errs, "inspect") {
		t.Errorf("diagnose read a snapshot as a log: %s%s", out, errs)
	}
	if after, err := os.ReadFile(file); err != nil || !bytes.Equal(after, content) {
		t.Errorf("the file has changed: %v", err)
	}
}

// dataDirectory returns a directory that has a database as member/snap/db.
func dataDirectory(t *testing.T, b *snapshottest.Builder) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{"member/snap/db": {Data: b.Bytes(t)}}); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestInspectNamesThePrefixOfManySmallKeys(t *testing.T) {
	dir := dataDirectory(t, (&snapshottest.Builder{}).Fill("/app/sessions/", 900, 900, 100))
	for _, command := range []string{"inspect", "diagnose"} {
		if code, out, errs := terminal("", command, dir); code != ok || !strings.Contains(out, "900  /app/sessions/\n") {
			t.Errorf("%s: got %d: %s%s", command, code, out, errs)
		}
	}
}

func TestInspectFitsItsRecipeToTheCluster(t *testing.T) {
	for enabled, want := range map[string]bool{"\x00": false, "\x01": true} {
		b := (&snapshottest.Builder{Free: 2 << 20}).Put("/apisix/routes/1", "{}").Set("auth", "authEnabled", enabled)
		_, out, _ := terminal("", "inspect", dataDirectory(t, b))
		if strings.Contains(out, "ETCDCTL_USER=") != want || strings.Contains(out, "/etc/kubernetes") {
			t.Errorf("with authentication %v, got:\n%s", want, out)
		}
	}
}

func TestInspectStatesTheLimitsOfAMembersFile(t *testing.T) {
	backup := (&snapshottest.Builder{}).Put("/image", "v1").Delete("/image").Put("/image", "v2").Bytes(t)
	dir := t.TempDir()
	files := fstest.MapFS{"backup.db": {Data: backup}, "member/snap/db": {Data: backup[:len(backup)-sha256.Size]}}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}

	for path, want := range map[string]bool{dir: true, filepath.Join(dir, "backup.db"): false} {
		_, out, _ := terminal("", "inspect", path)
		out = strings.Join(strings.Fields(out), " ")
		for _, phrase := range []string{"write-ahead log", "WAL Not read", "recipes reject this file"} {
			if strings.Contains(out, phrase) != want {
				t.Errorf("%s: want %q to be there: %v\n%s", path, phrase, want, out)
			}
		}
		if !strings.Contains(out, "counting deletions") {
			t.Errorf("the number of revisions is not explained:\n%s", out)
		}
	}
}

func TestInspectSaysFirstHowToReadDeletedValues(t *testing.T) {
	for _, c := range []struct {
		keys, deleted int
		want          bool
	}{{12, 12, true}, {30, 30, true}, {100, 12, false}, {2, 1, false}} {
		b := &snapshottest.Builder{Free: 2 << 20}
		for i := range c.keys {
			b.Put(fmt.Sprint("/app/", i), "v1")
		}
		for i := range c.deleted {
			b.Delete(fmt.Sprint("/app/", i))
		}
		_, out, _ := terminal("", "inspect", dataDirectory(t, b))
		first, _, _ := strings.Cut(out, "\n  2. ")
		first = strings.Join(strings.Fields(first), " ")
		for _, command := range []string{"get KEY --rev ", "--key KEY --rev "} {
			if strings.Contains(first, fmt.Sprint(command, c.keys+1)) != c.want {
				t.Errorf("%+v, looking for %q in: %s", c, command, first)
			}
		}
	}
}

func TestInspectWarnsOfACorruptAlarmWhenReadingKeys(t *testing.T) {
	dir := dataDirectory(t, (&snapshottest.Builder{}).Put("/image", "v1").Set("alarm", "\x08\x01\x10\x02", ""))
	for _, args := range []string{"--key /image", "--key /image --raw", "--find image"} {
		code, out, errs := terminal("", append([]string{"inspect", dir}, strings.Fields(args)...)...)
		if code != bad || !strings.Contains(errs, "CORRUPT") || strings.HasSuffix(args, "--raw") && out != "v1" {
			t.Errorf("%s: got %d, stdout %q, stderr %q", args, code, out, errs)
		}
	}
}
