package certificates

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

func startKubeadm() action.Control {
	return action.Control{Label: tr.T("Start a new run with kubeadm"),
		Action: inspect.Play("config hosts=kubeadm members=3", "run 8s")}
}

func (m *Model) controls(f *wire.Frame) []action.Control {
	list := []action.Control{menu(tr.T("Expire…"), tr.T("Expire a certificate"), m.expiries()),
		menu(tr.T("Restart…"), tr.T("Restart, to make new connections"), restarts(f))}
	if f.Run.Hosts != "kubeadm" {
		return list
	}

	var renewals []string
	for _, server := range f.Servers {
		renewals = append(renewals, "ssh "+nodeOf(server.Name)+" kubeadm certs renew all")
	}
	renew := action.Control{Label: tr.T("Renew all"), Action: inspect.Play(strings.Join(renewals, "; ")),
		Disabled: renewals == nil}
	return append(list, renew, menu(tr.T("Connect…"), tr.T("Run etcdctl"), connections()))
}

func menu(label, title string, items []action.Control) action.Control {
	return action.Control{Label: label, Action: action.Menu{Title: title, Items: items}, Disabled: items == nil}
}

// nodeOf returns the kubeadm node of an API server.
func nodeOf(server string) string { return "n" + strings.TrimPrefix(server, "a") }

func (m *Model) expiries() (items []action.Control) {
	add := func(t Tag, label, arguments string) {
		if t.File != "" && !t.Expired {
			items = append(items, action.Control{Label: label, Action: inspect.Play("expire-cert " + arguments)})
		}
	}
	for _, member := range m.Members {
		add(member.Peer, tr.T("%s's peer certificate", member.Name), member.Name+" peer")
		add(member.Server, tr.T("%s's server certificate", member.Name), member.Name+" server")
	}
	for _, caller := range m.Callers {
		if caller.Program == "kube-apiserver" {
			add(caller.Tag, tr.T("%s's client certificate", caller.Name), nodeOf(caller.Name)+" apiserver-etcd-client")
		}
	}
	return items
}

func restarts(f *wire.Frame) (items []action.Control) {
	add := func(name string, up bool) {
		lines := []string{"crash " + name, "restart " + name}
		if !up {
			lines = lines[1:]
		}
		items = append(items, action.Control{Label: tr.T("Restart %s", name), Action: inspect.Play(lines...)})
	}
	for i := range f.Members {
		if member := &f.Members[i]; !member.Unstarted {
			add(member.Name, member.Up)
		}
	}
	for i := range f.Servers {
		add(f.Servers[i].Name, f.Servers[i].Up)
	}
	return items
}

// connections returns the right way to run etcdctl on a kubeadm node, and the usual mistakes.
func connections() []action.Control {
	const (
		pki    = "/etc/kubernetes/pki/"
		etcdCA = " --cacert " + pki + "etcd/ca.crt"
		client = " --cert " + pki + "etcd/healthcheck-client.crt --key " + pki + "etcd/healthcheck-client.key"
	)
	item := func(label, flags string) action.Control {
		return action.Control{Label: label, Action: inspect.Play("etcdctl member list" + flags)}
	}
	return []action.Control{
		item(tr.T("With the right files"), etcdCA+client),
		item(tr.T("Without a client certificate"), etcdCA),
		item(tr.T("With Kubernetes' CA"), " --cacert "+pki+"ca.crt"+client),
		item(tr.T("Without TLS"), ""),
	}
}
