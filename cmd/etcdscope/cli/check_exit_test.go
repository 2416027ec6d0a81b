package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
)

func block(lines ...string) string { return "```sh\n" + strings.Join(lines, "\n") + "\n```\n" }

func TestCheckSaysWhyAPageCouldNotBeChecked(t *testing.T) {
	const (
		tls     = "etcdctl --endpoints https://10.0.0.5:2379 --cacert ca.pem --cert c.pem --key k.pem put a 1"
		compose = "docker compose up -d"
	)
	for _, c := range []struct {
		page, config string
		want         tutorial.Obstacle // or "" if it passes
	}{
		{"No code.", "", tutorial.NothingChecked},
		{block("export ETCDCTL_API=3", "etcdctl make-mirror other:2379"), "", tutorial.NothingChecked},
		{block("etcdctl version", compose, "etcdctl put a 1"), "", tutorial.StandIn},
		{block("etcdctl --endpoints etdc.example:2379 put a 1"), "", tutorial.GuessedAddress},
		{block("curl localhost:22379/health"), "", tutorial.GuessedAddress},
		{block("etcdctl --endpoints https://127.0.0.1:2379 put a 1"), "", tutorial.GuessedAddress},
		{block("ssh db-2 etcdctl put a 1"), "", tutorial.GuessedAddress},
		{block(tls), "", tutorial.GuessedAddress},
		{block("etcdctl put a 1", "curl https://127.0.0.1:2379/health"), "", tutorial.UnknownAddress},
		{block(tls), "n1.advertise-client-urls=https://10.0.0.6:2379", tutorial.UnknownAddress},

		{block(tls), "n1.advertise-client-urls=https://10.0.0.5:2379", ""},
		{block(compose, "etcdctl put a 1"), "members=3", ""},
		{block("sudo apt install etcd", "etcdctl --endpoints localhost:2379 put <key> 1"), "", ""},
		{block("etcdctl --endpoints $ENDPOINTS put a 1", "curl http://<host>:2379/health"), "", ""},
	} {
		want := notCheckable
		if c.want == "" {
			want = ok
		}
		code, out, _ := terminal(c.page, "check", "-json", "-config", c.config, "-")
		var report checkReport
		if err := json.Unmarshal([]byte(out), &report); err != nil {
			t.Fatal(err)
		}
		found := report.Files[0].Unchecked
		if code != want || report.Exit != want || report.OK != (want == ok) || (found == nil) != (want == ok) {
			t.Errorf("%q: exit code %d, want %d:\n%s", c.page, code, want, out)
			continue
		}
		if want == ok {
			continue
		}

		code, out, _ = terminal(c.page, "check", "-config", c.config, "-")
		if code != want || found[0].Kind != c.want || !strings.Contains(out, found[0].Fix) {
			t.Errorf("%q: exit code %d, want %s and its fix in:\n%s", c.page, code, c.want, out)
		}
	}
}

func TestTheWorstFileDecidesTheExitCode(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, "prose.md", "No code.")
	writeFile(t, "good.md", block("etcdctl put a 1"))
	writeFile(t, "unchecked.md", block("etcdctl make-mirror other:2379"))
	writeFile(t, "wrong.md", block("etcdctl compact 99"))
	for files, want := range map[string]int{
		"prose.md good.md":      ok,
		"prose.md prose.md":     notCheckable,
		"unchecked.md good.md":  notCheckable,
		"wrong.md unchecked.md": bad,
		"absent.md wrong.md":    usage,
	} {
		if code, out, _ := terminal("", append([]string{"check"}, strings.Fields(files)...)...); code != want {
			t.Errorf("%s: exit code %d, want %d\n%s", files, code, want, out)
		}
	}
}
