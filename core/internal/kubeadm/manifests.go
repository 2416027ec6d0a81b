package kubeadm

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/cobra"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// flags has each component's flags, without their dashes.
var flags = [Components]string{
	Etcd: `
		advertise-client-urls=https://{ip}:2379 cert-file={pki}/etcd/server.crt client-cert-auth=true
		data-dir=/var/lib/etcd feature-gates=InitialCorruptCheck=true initial-advertise-peer-urls=https://{ip}:2380
		initial-cluster={cluster} key-file={pki}/etcd/server.key
		listen-client-urls=https://127.0.0.1:2379,https://{ip}:2379 listen-metrics-urls=http://127.0.0.1:2381
		listen-peer-urls=https://{ip}:2380 name={name} peer-cert-file={pki}/etcd/peer.crt peer-client-cert-auth=true
		peer-key-file={pki}/etcd/peer.key peer-trusted-ca-file={pki}/etcd/ca.crt snapshot-count=10000
		trusted-ca-file={pki}/etcd/ca.crt watch-progress-notify-interval=5s`,
	APIServer: `
		advertise-address={ip} allow-privileged=true authorization-mode=Node,RBAC client-ca-file={pki}/ca.crt
		enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true etcd-cafile={pki}/etcd/ca.crt
		etcd-certfile={pki}/apiserver-etcd-client.crt etcd-keyfile={pki}/apiserver-etcd-client.key
		etcd-servers=https://127.0.0.1:2379 kubelet-client-certificate={pki}/apiserver-kubelet-client.crt
		kubelet-client-key={pki}/apiserver-kubelet-client.key
		kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
		proxy-client-cert-file={pki}/front-proxy-client.crt proxy-client-key-file={pki}/front-proxy-client.key
		requestheader-allowed-names=front-proxy-client requestheader-client-ca-file={pki}/front-proxy-ca.crt
		requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group
		requestheader-username-headers=X-Remote-User secure-port=6443
		service-account-issuer=https://kubernetes.default.svc.cluster.local service-account-key-file={pki}/sa.pub
		service-account-signing-key-file={pki}/sa.key service-cluster-ip-range=10.96.0.0/12
		tls-cert-file={pki}/apiserver.crt tls-private-key-file={pki}/apiserver.key`,
	ControllerManager: `
		authentication-kubeconfig=/etc/kubernetes/controller-manager.conf
		authorization-kubeconfig=/etc/kubernetes/controller-manager.conf bind-address=127.0.0.1
		client-ca-file={pki}/ca.crt cluster-name=kubernetes cluster-signing-cert-file={pki}/ca.crt
		cluster-signing-key-file={pki}/ca.key controllers=*,bootstrapsigner,tokencleaner
		kubeconfig=/etc/kubernetes/controller-manager.conf leader-elect=true
		requestheader-client-ca-file={pki}/front-proxy-ca.crt root-ca-file={pki}/ca.crt
		service-account-private-key-file={pki}/sa.key use-service-account-credentials=true`,
	Scheduler: `
		authentication-kubeconfig=/etc/kubernetes/scheduler.conf
		authorization-kubeconfig=/etc/kubernetes/scheduler.conf bind-address=127.0.0.1
		kubeconfig=/etc/kubernetes/scheduler.conf leader-elect=true`,
}

// containers has what else differs between the components. Volumes are NAME=PATH.
var containers = [Components]struct {
	port                         int
	liveness, readiness, startup string
	requests, volumes            string
}{
	Etcd: {2381, "/livez", "/readyz", "/readyz", `{"cpu":"100m","memory":"100Mi"}`,
		"etcd-data=" + DataDir + " etcd-certs=" + PKIDir + "/etcd"},
	APIServer: {6443, "/livez", "/readyz", "/livez", `{"cpu":"250m"}`, "ca-certs=/etc/ssl/certs k8s-certs=" + PKIDir},
	ControllerManager: {10257, "/healthz", "", "/healthz", `{"cpu":"200m"}`,
		"ca-certs=/etc/ssl/certs k8s-certs=" + PKIDir + " kubeconfig=/etc/kubernetes/controller-manager.conf"},
	Scheduler: {10259, "/livez", "/readyz", "/livez", `{"cpu":"100m"}`, "kubeconfig=/etc/kubernetes/scheduler.conf"},
}

// args returns a component's command line, without the program.
func (n Node) args(c Component) (args []string) {
	var cluster []string
	for i, name := range n.Names {
		cluster = append(cluster, name+"="+Node{Names: n.Names[:i+1]}.PeerURL())
	}
	fill := strings.NewReplacer("{ip}", n.IP(), "{name}", n.Name(), "{pki}", PKIDir,
		"{cluster}", strings.Join(cluster, ","))

	for flag := range strings.FieldsSeq(flags[c]) {
		args = append(args, "--"+fill.Replace(flag))
		if strings.HasPrefix(flag, "initial-cluster=") && len(n.Names) > 1 {
			args = append(args, "--initial-cluster-state=existing")
		}
	}
	return args
}

func (n Node) image(c Component) string {
	if c == Etcd {
		return "registry.k8s.io/etcd:" + n.Version.Traits().Release + "-0"
	}
	return "registry.k8s.io/" + c.String() + ":" + cobra.KubectlVersion
}

func (n Node) manifest(c Component) json.Value {
	mounts, volumes := volumesOf(c)
	container := n.container(c).With(mounts, "volumeMounts")
	pod := json.Filled(`{"apiVersion":"v1","kind":"Pod","status":{},`+
		`"metadata":{"name":$,"namespace":"kube-system","labels":{"component":$,"tier":"control-plane"}},`+
		`"spec":{"containers":[#],"volumes":#,"hostNetwork":true,"priority":2000001000,`+
		`"priorityClassName":"system-node-critical","securityContext":{"seccompProfile":{"type":"RuntimeDefault"}}}}`,
		c.String(), c.String(), container.Compact(), volumes.Compact())

	annotated := func(name, value string) json.Value {
		return pod.With(json.String(value), "metadata", "annotations", "kubeadm.kubernetes.io/"+name)
	}
	switch c {
	case Etcd:
		return annotated("etcd.advertise-client-urls", "https://"+n.IP()+":2379")
	case APIServer:
		return annotated("kube-apiserver.advertise-address.endpoint", n.IP()+":6443")
	default:
		return pod
	}
}

func (n Node) container(c Component) json.Value {
	of := containers[c]
	command := json.Array(json.String(c.String()))
	for _, arg := range n.args(c) {
		command.List = append(command.List, json.String(arg))
	}

	host, scheme := "127.0.0.1", "HTTPS"
	if c == APIServer {
		host = n.IP()
	}
	if c == Etcd {
		scheme = "HTTP"
	}
	probe := func(path, timing string) json.Value {
		return json.Filled(`{"httpGet":{"host":$,"path":$,"port":"probe-port","scheme":$},"timeoutSeconds":15,#}`,
			host, path, scheme, timing)
	}
	const slowly = `"initialDelaySeconds":10,"periodSeconds":10,`

	container := json.Filled(`{"name":$,"image":$,"imagePullPolicy":"IfNotPresent","command":#,`+
		`"ports":[{"containerPort":#,"name":"probe-port","protocol":"TCP"}],"resources":{"requests":#}}`,
		c.String(), n.image(c), command.Compact(), strconv.Itoa(of.port), of.requests)
	container = container.With(probe(of.liveness, slowly+`"failureThreshold":8`), "livenessProbe")
	container = container.With(probe(of.startup, slowly+`"failureThreshold":24`), "startupProbe")
	if of.readiness != "" {
		container = container.With(probe(of.readiness, `"periodSeconds":1,"failureThreshold":3`), "readinessProbe")
	}
	return container
}

func volumesOf(c Component) (mounts, volumes json.Value) {
	mounts, volumes = json.Array(), json.Array()
	for pair := range strings.FieldsSeq(containers[c].volumes) {
		name, path, _ := strings.Cut(pair, "=")
		mount := json.Filled(`{"name":$,"mountPath":$}`, name, path)
		if c != Etcd {
			mount = mount.With(json.Bool(true), "readOnly")
		}
		mounts.List = append(mounts.List, mount)

		kind := "DirectoryOrCreate"
		if name == "kubeconfig" {
			kind = "FileOrCreate"
		}
		volumes.List = append(volumes.List, json.Filled(`{"name":$,"hostPath":{"path":$,"type":$}}`, name, path, kind))
	}
	order.Stable(volumes.List, func(a, b json.Value) int {
		return strings.Compare(a.Get("name").Text, b.Get("name").Text)
	})
	return mounts, volumes
}
