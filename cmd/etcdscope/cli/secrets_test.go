package cli

import (
	"os"
	"strings"
	"testing"
)

// In these tests, every secret ends in SEKRET.

func TestDiagnosePrintsNoSecret(t *testing.T) {
	paste, err := os.ReadFile("testdata/secrets-in-the-paste.txt")
	if err != nil {
		t.Fatal(err)
	}
	const refused = `{"level":"warn","ts":"2026-01-01T00:00:00Z","msg":"something new","password":"LOGSEKRET",` +
		`"url":"https://root:URLSEKRET@cp-1:2379"}`
	inputs := map[string]string{
		"the whole paste": string(paste),
		"a wrapped line":  refused[:82] + "\n" + refused[82:],
		"an array":        "[" + refused + "]",
		"Docker's log":    `{"log":"` + strings.ReplaceAll(refused, `"`, `\"`) + `\n","stream":"stderr"}`,
		"bad timers":      "etcd --election-timeout=100 --discovery-password PASSSEKRET",
		"a member list":   "8e9e05c52164694d, started, cp-1, https://a:PEERSEKRET@cp-1:2380, https://cp-1:2379, false",
	}
	for line := range strings.Lines(string(paste)) { // Only the first unknown lines are quoted.
		inputs[line] = line
	}

	for name, input := range inputs {
		for _, flags := range []string{"", "--json", "--cause slow-disk", "--script slow-disk --anonymous=false"} {
			_, stdout, stderr := terminal(input, strings.Fields("diagnose "+flags)...)
			if stdout+stderr == "" || strings.Contains(stdout+stderr, "KRET") {
				t.Errorf("%s with %q:\n%s%s", name, flags, stdout, stderr)
			}
		}
	}
	if _, stdout, _ := terminal(string(paste), "diagnose", "--script", "top"); !strings.Contains(stdout, "slow") ||
		strings.Contains(stdout, "acme") {
		t.Errorf("want an anonymous script of a slow disk, got:\n%s", stdout)
	}
}

func TestConfigPrintsNoSecret(t *testing.T) {
	for input, want := range map[string]string{
		"etcd --name a --advertise-client-urls https://root:URLSEKRET@a:2379": "https://a:2379",
		"etcd --name a --initial-cluster a=https://root:URLSEKRET@a:2380":     "a=https://a:2380",
		"ETCD_NAME=a\nETCD_INITIAL_CLUSTER_TOKEN=TOKENSEKRET":                 "token=REDACTED",
		"name: a\ninitial-cluster-token: 'TOKENSEKRET'":                       "token=REDACTED",
		"etcd --name a --listen-client-urls ftp://root:URLSEKRET@a:2379":      "ftp://a:2379",
	} {
		_, stdout, stderr := terminal(input, "config", "-")
		if got := stdout + stderr; strings.Contains(got, "SEKRET") || !strings.Contains(got, want) {
			t.Errorf("%s: want %q and no secret in:\n%s", input, want, got)
		}
	}
}
