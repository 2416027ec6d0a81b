package launch

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
)

const usage = `Usage:
  etcd [flags]
  etcd --config-file FILE
  etcd --version

Each flag also has a variable, such as ETCD_DATA_DIR. The flags and defaults are etcd's, and are grouped here by what
the simulator does with them.
`

var headings = [...]string{
	placing:      "Member and cluster",
	tuning:       "Tuning",
	certificates: "Certificates (checked only in runs with the hosts setting)",
	revocation:   "Certificate revocation (not simulated)",
	inert:        "Accepted, but without effect",
	refused:      "Not simulated (only the default is accepted)",
}

// descriptions are for the flags that have no setting, or whose setting differs from the flag.
var descriptions = [...]struct{ flag, text string }{
	{"advertise-client-urls", "where clients are told to reach this member"},
	{"config-file", "a YAML file that replaces all other flags and variables"},
	{"data-dir", "the data directory; NAME.etcd if empty"},
	{"election-timeout", "milliseconds without a heartbeat before an election"},
	{"enable-grpc-gateway", "serve the API as JSON under /v3"},
	{"feature-gates", "a list of these, separated by commas:"},
	{"force-new-cluster", "keep the data, but remove all other members"},
	{"heartbeat-interval", "milliseconds between heartbeats"},
	{"initial-advertise-peer-urls", "where the other members are told to reach this one"},
	{"initial-cluster", "all members as NAME=PEER_URL,…; used only if the data directory is empty"},
	{"initial-cluster-state", "new to found a cluster, or existing to join one after etcdctl member add"},
	{"listen-client-urls", "the addresses and ports that accept clients"},
	{"listen-metrics-urls", "more addresses, which serve only /metrics and the health checks"},
	{"listen-peer-urls", "the addresses and ports that accept other members"},
	{"name", "this member's name in --initial-cluster"},
	{"quota-backend-bytes", "the database size limit in bytes; 0 means 2 GiB"},
	{"snapshot-catchup-entries", "entries kept after a snapshot for slow followers"},
	{"watch-progress-notify-interval", "time between progress notifications"},
}

func help(minor int64) string {
	var b strings.Builder
	b.WriteString(usage)
	for kind, heading := range headings {
		fmt.Fprintf(&b, "\n%s:\n", heading)
		for _, flag := range etcdflag.Names(minor) {
			if supportOf(flag) != support(kind) || flag == "version" {
				continue
			}
			fmt.Fprintf(&b, "  --%s '%s'\n", flag, etcdflag.Default(flag))
			if text := describe(flag); text != "" {
				fmt.Fprintf(&b, "    %s\n", text)
			}
			if flag == "feature-gates" {
				listGates(&b, minor)
			}
		}
	}
	return b.String()
}

func describe(flag string) string {
	for _, d := range descriptions {
		if d.flag == strings.TrimPrefix(flag, "experimental-") {
			return d.text
		}
	}
	setting := script.EtcdFlag(flag)
	if setting == nil {
		return ""
	}
	text, _, _ := strings.Cut(setting.Text, " (--")
	if zero := etcdflag.Default(flag); setting.Least > 0 && (zero == "0" || zero == "0s") {
		text += "; 0 means " + setting.Default
	}
	return text
}

func listGates(b *strings.Builder, minor int64) {
	for _, g := range etcdflag.Gates(minor) {
		stage := "ALPHA"
		if g.On || g.Name == "AllBeta" {
			stage = "BETA"
		}
		fmt.Fprintf(b, "    %s=true|false (%s - default=%t)", g.Name, stage, g.On)
		if !in(simulatedGates, g.Name) {
			b.WriteString(", not simulated")
		}
		b.WriteString("\n")
	}
}
