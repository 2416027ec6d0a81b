package diagnose

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// What the members log and what etcdctl prints must lead back to the fault that caused them.
func TestCertificateFaultsInTheSimulator(t *testing.T) {
	t.Parallel()
	for _, x := range tlsForms {
		if x.scenario == nil || strings.HasSuffix(x.sentence, "dates.") { // Only older versions of Go omit the date.
			continue
		}
		t.Run(x.scenario.Fault, func(t *testing.T) {
			t.Parallel()
			script := Cluster{}.reproduce(&Finding{Cause: &Causes[TLS]}, x.scenario, false).Script
			w := begin(t, script).Run().World
			var logs, printed string
			for _, line := range w.Logs() {
				logs += "[pod/etcd-" + line.Host.String() + "/etcd] " + line.String() + "\n"
			}
			for i := range w.Console().Printed().Len() {
				_, stderr, _ := w.Console().Printed().Ref(i).Text()
				printed += stderr
			}

			if r := diagnose(t, logs); first(r) != "tls" || r.Counts.Unknown > 0 {
				t.Errorf("the logs give %v; not understood: %v", ids(r), r.Unknown)
			}
			r := diagnose(t, logs+printed)
			if first(r) != "tls" {
				t.Fatalf("got %v", ids(r))
			}
			if got := r.Findings[0].Cause; got.Sentence != x.sentence || got.Scenario != x.scenario {
				t.Errorf("got %q with the fault %q", got.Sentence, got.Scenario.Fault)
			}
		})
	}
}

func TestCertificateChecksRunInTheReproduction(t *testing.T) {
	t.Parallel()
	cause := &Causes[TLS]
	script := Cluster{}.reproduce(&Finding{Cause: cause}, cause.Scenario, false).Script +
		runbook.Join(cause.Checks[0]).Text + "\nexpect c1.output contains \"IP Address:127.0.0.1\"\n" +
		runbook.Join(cause.Checks[1:]...).Text + "\nexpect c1.output contains etcd-peer\n"
	if failed := execute(t, script); failed != "" {
		t.Errorf("%s\nin:\n%s", failed, script)
	}
}

func TestCertificateErrorsOfOtherProgramsAndVersions(t *testing.T) {
	for line, fault := range map[string]string{
		`embed: rejected connection from "10.0.0.3:41464" (error "tls: \"10.0.0.3\" does not match any of DNSNames ` +
			`[\"host1\" \"localhost\"]", ServerName "")`: "issue-cert peer.crt",
		"failure loading apiserver-etcd-client certificate: the certificate has expired": "expire-cert",
	} {
		r := diagnose(t, line)
		if first(r) != "tls" || !strings.HasPrefix(r.Findings[0].Cause.Scenario.Fault, fault) {
			t.Errorf("%s gives %v, without %q", line, ids(r), fault)
		}
	}
}
