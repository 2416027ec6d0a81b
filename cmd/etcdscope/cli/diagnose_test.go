package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

const (
	overQuota    = "Error: etcdserver: mvcc: database space exceeded\n"
	threeMembers = "a1, started, cp-1, https://10.0.0.1:2380, https://10.0.0.1:2379, false\n" +
		"b2, started, cp-2, https://10.0.0.2:2380, https://10.0.0.2:2379, false\n" +
		"c3, started, cp-3, https://10.0.0.3:2380, https://10.0.0.3:2379, false\n"
)

func TestDiagnose(t *testing.T) {
	dir := t.TempDir()
	file, huge := filepath.Join(dir, "slow-disk.log"), filepath.Join(dir, "huge.log")
	for _, err := range []error{os.WriteFile(file, []byte("noise\n"+overQuota), 0o600), os.WriteFile(huge, nil, 0o600),
		os.Truncate(huge, input.BytesMax)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		in   string
		args []string
		code int
		want string // in the output, or in the error
	}{
		{overQuota, nil, ok, "Most likely: The database has filled its quota."},
		{"", []string{file}, ok, "slow-disk.log:2: Error: etcdserver: mvcc"},
		{threeMembers, []string{file, "-"}, ok, "1 line (20%) was not understood"},
		{threeMembers, nil, ok, "Not enough to tell."},
		{"a:2379 is healthy: successfully committed proposal: took = 9ms", nil, ok, "Nothing wrong found."},
		{"k3s[9]: etcdserver: no leader", []string{"-json"}, ok, `"distribution": "k3s"`},
		{threeMembers, []string{"-", "-json"}, ok, `"causes": [],`},
		{"hello", nil, ok, "Nothing to diagnose."},
		{"x509: certificate has expired", nil, ok, "diagnose -script tls"},
		{"lookup etcd-1 on 10.0.0.2:53: no such host etcd-1:2380", nil, ok, "The simulator does not cover DNS."},
		{overQuota, []string{"-cause", "tls"}, usage, "not among the causes"},
		{overQuota, []string{"-cause", "no-space", "-json"}, usage, "cannot be combined"},
		{overQuota + "etcdserver: user name is empty", nil, ok, "ETCDCTL_USER="},
		{"", []string{"-h"}, ok, "Usage: etcdscope diagnose"},
		{"", []string{"-jsno"}, usage, "not defined"},
		{"", []string{dir}, usage, "is a directory"},
		{"", []string{file + ".missing"}, usage, ".missing"},
		{"", []string{file, huge}, usage, "diagnose: the input is larger than the limit of 256 MB"},
		{"\x1f\x8b\x08", nil, usage, "the file is an archive"},
		{threeMembers, []string{"-script", "top"}, usage, "nothing to reproduce"},
		{"", []string{"-script", "slow"}, usage, "one of: slow-disk, "},
		{"", []string{"-script", "upgrade"}, usage, "does not cover upgrades"},
	} {
		code, out, errs := terminal(c.in, append([]string{"diagnose"}, c.args...)...)
		if code != c.code || !strings.Contains(out+errs, c.want) {
			t.Errorf("%q %v: got %d, want %d and %q in:\n%s%s", c.in, c.args, code, c.code, c.want, out, errs)
		}
	}
}

func TestDiagnoseJSONRanksCauses(t *testing.T) {
	_, out, _ := terminal("etcdserver: no leader", "diagnose", "-json")
	var report struct {
		Causes  []struct{ ID string }
		Verdict string
	}
	if err := json.Unmarshal([]byte(out), &report); err != nil || len(report.Causes) != 2 ||
		report.Causes[0].ID != "quorum-lost" || report.Causes[1].ID != "partition" || report.Verdict != "undecided" {
		t.Errorf("got %+v, %v", report, err)
	}
}

func TestDiagnoseScriptRuns(t *testing.T) {
	_, script, _ := terminal(threeMembers+overQuota, "diagnose", "-script", "top", "-anonymous=false")
	if code, out, errs := terminal(script, "run", "-only", "c1", "-"); code != ok || !strings.Contains(script, "cp-3=") ||
		!strings.Contains(out, "database space exceeded") || !strings.Contains(script, "alarm disarm") {
		t.Errorf("got %d: %s\nfrom:\n%s", code, errs, script)
	}
	_, script, _ = terminal(threeMembers+overQuota, "diagnose", "-script", "top")
	if script == "" ||
		strings.Contains(script, "cp-") {
		t.Errorf("got:\n%s", script)
	}
}

func TestDiagnoseIsSafeOnATerminal(t *testing.T) {
	const escapes = "\x1b]0;title\a\x1b[2J\u009b2J\u202e"
	in := escapes + "?\n" + escapes + overQuota +
		`{"header":{},"members":[{"ID":1,"name":"\u001b]0;title\u0007\u009b\u202e!","peerURLs":["http://a:2380"]}]}`
	for _, args := range [][]string{{}, {"-json"}, {"-script", "top"}, {escapes}} {
		_, out, errs := terminal(in, append([]string{"diagnose"}, args...)...)
		if out+errs == "" || strings.ContainsFunc(out+errs, func(c rune) bool { return c != '\n' && !unicode.IsPrint(c) }) {
			t.Errorf("%q: got %q", args, out+errs)
		}
	}
}

func TestDiagnoseWithholdsADestructiveRecipeForAGuess(t *testing.T) {
	for pasted, destructive := range map[string]string{
		"Error: context deadline exceeded":         "--force-new-cluster",
		"Error from server: etcdserver: no leader": "--force-new-cluster",
		"k3s[9]: etcdserver: no leader":            "--cluster-reset",
	} {
		_, out, _ := terminal(pasted, "diagnose")
		if strings.Contains(out, destructive) || !strings.Contains(out, "--cause quorum-lost") ||
			!strings.Contains(out, "endpoint status") || strings.Count(out, "\n") > 80 {
			t.Errorf("%s: got:\n%s", pasted, out)
		}
		_, out, _ = terminal(pasted, "diagnose", "--cause", "quorum-lost")
		if !strings.Contains(out, destructive) || strings.Count(out, "tests do not run") != 1 {
			t.Errorf("%s, once confirmed: got:\n%s", pasted, out)
		}
	}
}

func TestDiagnoseWithholdsTheRecipeForAFaultThatIsOver(t *testing.T) {
	const pasted = overQuota + "| a:2379 | a1 | 3.6.16 | 2 MB | true | false | 2 | 9 | 9 | |\n"
	for flag, want := range map[string]string{"-": "May be over", "-json": `"recovery"`, "-cause=no-space": "Recipe: "} {
		var out strings.Builder
		diagnoseCluster([]string{flag}, Streams{In: strings.NewReader(pasted), Out: &out, Err: &out})
		got := out.String()
		if !strings.Contains(got, want) || flag == "-" && strings.Contains(got, "Recipe: ") {
			t.Errorf("%s: want %q, and the recipe only on request, in %s", flag, want, got)
		}
	}
}
