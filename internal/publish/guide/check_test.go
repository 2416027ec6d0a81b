package guide

import (
	"fmt"
	"strings"
	"testing"
)

func TestMistakesAreReportedWithTheirLine(t *testing.T) {
	const en, vi, errorPage = "en/02-quorum.md", "vi/02-quorum.md", "en/errors/compacted.md"
	for _, c := range []struct{ page, from, to, want string }{
		{en, "lessons:", "lesons:", "1: yaml"},
		{en, "[S4]", "[S99]", "1: there is no lesson S99"},
		{en, "Why etcd", strings.Repeat("Why ", 40), "1: the description has"},
		{en, "lesson/S3", "lesson/S99", "8: /#lesson/S99: there is no lesson"},
		{en, "/#lesson/S3", "color:pink", "8: color:pink: the colors are"},
		{en, "/#lesson/S3", "03-missing.md", "8: 03-missing.md: there is no file"},
		{en, "/#lesson/S3", "errors/index.md#slow-dusk", "8: errors/index.md#slow-dusk: guide/en/errors/index.md has no"},
		{en, "endpoint status", "endpont status", "8: `etcdctl endpont status --cluster`: "},
		{en, "--cluster`", "--clutser`", "8: `etcdctl endpoint status --clutser`: "},
		{en, "etcdctl endpoint status --cluster", "kubectl gte pods", "8: `kubectl gte pods`: "},
		{en, "etcdctl endpoint status --cluster", "kubectl get pods --wtach", "8: `kubectl get pods --wtach`: "},
		{en, "A write", "A <b>write</b>", "8: HTML"},
		{en, "## Losing", "### Losing", "10: headings"},
		{en, `view="quorum"`, `veiw="quorum"`, `12: unknown option "veiw"`},
		{en, `view="quorum"`, `view="quorom"`, "12: figure crash: Unknown view"},
		{en, "put color '", "pot color '", "13: figure crash: "},
		{en, "revision == 3", "revision == 4", "17: figure crash: "},
		{en, "{{revision}}", "{{rev}}", "21: {{rev}}: no figure"},
		{en, "{{revision}}", "{{revision:x}}", "21: {{revision:x}}: the formats are"},
		{en, "has_leader", "has_loader", "29: etcd_server_has_loader is not in"},
		{en, "=health,log", "=health,lug", "31: blocks=health,lug must name blocks"},
		{en, "=health,log\n", "=health\netcdctl defrag\n", "31: blocks=health must name blocks"},
		{en, " blocks=health,log\n", "\netcdctl defrag\n", "31: put commands into internal/ops/runbook"},
		{en, "## On a real cluster", "## In practice", "33: a chapter ends with"},
		{vi, "Crash a follower => Làm sập một follower\n", "", `8: add the line "Crash a follower =>`},
		{vi, "Crash a follower", "Crash a member", "9: the English figure has no label"},
		{vi, "một follower", "{leader}", "9: the translation must have the facts []"},
		{vi, "{{revision}}", "3", "1: the placeholders are"},
		{vi, "health,log", "health", "16: this block differs from guide/en/02-quorum.md:31"},
		{errorPage, "--rev 2", "--rev 3", `9: "required revision has been compacted" is in neither`},
		{errorPage, "[history-compacted]", "[gone]", "1: internal/ops/diagnose has no cause gone"},
		{errorPage, "02-quorum.md", "09-compaction.md", "1: there is no chapter"},
	} {
		t.Run(c.want, func(t *testing.T) {
			module := fixture(t)
			replace(t, module, c.page, c.from, c.to)
			g, err := Load(module)
			if err == nil {
				p := g.Page(Dir + "/" + c.page)
				err = g.Check(p)
				if err == nil || strings.HasPrefix(c.from, "{{") && c.page == en {
					_, err = g.complete(p)
				}
			}
			if want := Dir + "/" + c.page + ":" + c.want; !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("got %v\nwant %s", err, want)
			}
		})
	}
}

func TestProseMayLeaveOutArguments(t *testing.T) {
	for _, code := range []string{"etcdctl member remove", "etcdctl snapshot", "etcdctl get --rev", "kubectl apply",
		"kubectl get pods --watch", "etcdctl compaction REVISION", "kubectl drain", "etcdctl user add"} {
		if err := parseCommand(code); err != nil {
			t.Errorf("%s: %v", code, err)
		}
	}
}

func TestRecordFormats(t *testing.T) {
	for format, want := range map[string]string{"": "2147000", "size": "2.1 MB", "s": "2147.0", "n": "2,147,000"} {
		if got, err := formatRecord(map[string]string{"x": "2147000"}, "x", format); got != want {
			t.Errorf("format %q gives %q, want %q: %v", format, got, want, err)
		}
	}
}

func TestVietnameseHasADecimalComma(t *testing.T) {
	module := fixture(t)
	for _, page := range []string{"en/02-quorum.md", "vi/02-quorum.md"} {
		replace(t, module, page, "{{revision}}", "{{revision:s}}")
	}
	files, err := checkAndBuild(module)
	for name, want := range map[string]string{"guide/quorum.html": "revision 0.0", "guide/vi/quorum.html": "là 0,0"} {
		if !strings.Contains(string(files[name]), want) {
			t.Errorf("%s lacks %q: %v", name, want, err)
		}
	}
}
