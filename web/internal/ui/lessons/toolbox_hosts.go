package lessons

import "github.com/etcdscope/etcdscope/web/internal/narrate/tr"

// The toolboxes of drills with the hosts setting. They have only real commands, which run wherever the console is.

var emptyToolbox = []toolGroup{
	{tr.Mark("Investigate"), true, []tool{
		{tr.Mark("How etcd was started here"), "pgrep -a etcd", ""},
		{tr.Mark("Member IDs and URLs"), "etcdctl member list -w table", ""},
		{tr.Mark("Health and response times"), "etcdctl endpoint health --cluster", ""},
		{tr.Mark("etcd's main flags and their defaults"), "etcd --help | sed -n '/^Member/,/^$/p'", ""},
	}},
	{tr.Mark("Work on the machine"), false, []tool{
		{tr.Mark("Log in to another machine"), "ssh HOST", "HOST"},
		{tr.Mark("Log out"), "exit", ""},
		{tr.Mark("Stop etcd"), "pkill etcd", ""},
		{tr.Mark("Erase the data directory"), "rm -r DIR", "DIR"},
		{tr.Mark("Issue a certificate (simulator only)"), "issue-cert server.crt HOST", "HOST"},
		{tr.Mark("Start etcd"), "etcd FLAGS", "FLAGS"},
		{tr.Mark("Write a script or a config file"), "vi FILE", "FILE"},
	}},
}

var kubeadmToolbox = []toolGroup{
	{tr.Mark("Investigate"), true, []tool{
		{tr.Mark("Namespaces"), "kubectl get namespaces", ""},
		{tr.Mark("All pods"), "kubectl get pods -A", ""},
		{tr.Mark("Containers, even without an API server"), "crictl ps -a", ""},
		{tr.Mark("etcd's flags and volumes"), "grep -iE '=|path: /(var|etc)' /etc/kubernetes/manifests/etcd.yaml", ""},
		{tr.Mark("End of the member's log"), "crictl logs --tail 5 $(crictl ps -a -q --name etcd)", ""},
		{tr.Mark("End of the kubelet's log"), "journalctl -u kubelet -n 10", ""},
		{tr.Mark("When the certificates expire"), "kubeadm certs check-expiration", ""},
	}},
	{tr.Mark("Certificates"), false, []tool{
		{tr.Mark("Read a certificate"), "openssl x509 -noout -text -in /etc/kubernetes/pki/etcd/FILE", "FILE"},
		{tr.Mark("Renew one, keeping its names"), "kubeadm certs renew NAME", "NAME"},
		{tr.Mark("Make one whose files are missing"), "kubeadm init phase certs NAME", "NAME"},
	}},
	{tr.Mark("Back up and restore"), false, []tool{
		{tr.Mark("Save the member's data"), "etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt " +
			"--cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key snapshot save FILE", "FILE"},
		{tr.Mark("Inspect a snapshot"), "etcdutl snapshot status -w table FILE", "FILE"},
		{tr.Mark("Make a data directory from a snapshot"),
			"etcdutl snapshot restore --data-dir /var/lib/etcd-restored FILE", "FILE"},
	}},
	{tr.Mark("Work on the machine"), false, []tool{
		{tr.Mark("Edit etcd's manifest"), "vi /etc/kubernetes/manifests/etcd.yaml", ""},
		{tr.Mark("Stop the other static pods"), "mv /etc/kubernetes/manifests/kube-*.yaml /root/", ""},
		{tr.Mark("Start them again"), "mv /root/kube-*.yaml /etc/kubernetes/manifests/", ""},
		{tr.Mark("Restart the kubelet"), "systemctl restart kubelet", ""},
	}},
}
