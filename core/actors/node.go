package actors

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The kubelet's defaults: a Lease of 40 s that it renews after a quarter of that, and nodeStatusReportFrequency.
const (
	renewInterval  = 10 * sim.Second
	reportInterval = 5 * sim.Minute
	heartbeatRetry = sim.Second
	leaseNamespace = "kube-node-lease"
)

// heartbeat registers one Node, and then keeps its Lease and its status fresh. It makes one call at a time.
//
// Reference: kubernetes pkg/kubelet/kubelet_node_status.go, and component-helpers apimachinery/lease.
type heartbeat struct {
	name         string
	number       int // counts the kubelet's nodes from 1
	controlPlane bool

	node, lease *kubeapi.Object // as last seen; nil: it has to be read or created
	missing     bool            // the last read found that it has to be created
	call        uint64          // that it waits for; 0: none
	verb        kubeapi.Verb    // of that call
	renew       sim.Time
	report      sim.Time
}

// next returns when the heartbeat wants to be woken, or 0 while it waits for an answer.
func (h *heartbeat) next() sim.Time {
	if h.call != 0 {
		return 0
	}
	return h.renew
}

func (h *heartbeat) wake(now sim.Time, c *rest.Client, out *rest.Output) {
	if h.call == 0 && h.renew <= now {
		r := h.request(now)
		r.Timeout = renewInterval
		h.call, h.verb = c.Do(now, r, out), r.Verb
	}
}

func (h *heartbeat) request(now sim.Time) kubeapi.Request {
	r := kubeapi.Request{Verb: kubeapi.Get, Resource: kubeapi.Nodes, Name: h.name}
	switch {
	case h.node == nil && h.missing:
		r.Verb, r.Name, r.Body = kubeapi.Create, "", h.marked(nodeObject(now, h.name, h.address())).Compact()
	case h.node == nil:
	case h.report <= now:
		ready, _ := kubeapi.Instant(h.node.JSON().Get("metadata", "creationTimestamp").Text)
		r.Verb, r.Sub, r.Body = kubeapi.Patch, "status", `{"status":{"conditions":`+nodeConditions(now, ready)+`}}`
	case h.lease != nil:
		return update(h.lease, h.lease.JSON().With(json.String(kubeapi.MicroTime(now)), "spec", "renewTime"))
	default:
		r.Resource = kubeapi.Leases
		r.Namespace = leaseNamespace
		if h.missing {
			r.Verb, r.Name = kubeapi.Create, ""
			r.Body = json.Fill(`{"metadata":{"name":$,"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":$,"uid":$}]},`+
				`"spec":{"holderIdentity":$,"leaseDurationSeconds":40,"renewTime":$}}`,
				h.name, h.name, h.node.UID, h.name, kubeapi.MicroTime(now))
		}
	}
	return r
}

// take takes the outcome of the heartbeat's call.
func (h *heartbeat) take(now sim.Time, o *rest.Outcome) {
	read := h.verb == kubeapi.Get
	h.call, h.missing = 0, false
	switch f := o.Failure; {
	case f != nil && f.Reason() == kubeapi.NotFound && read:
		h.missing = true
	case f != nil && f.Reason() == kubeapi.NotFound && h.verb == kubeapi.Patch: // a deleted Node is not registered again
		h.report = now + reportInterval
	case f != nil:
		h.lease, h.renew = nil, now+heartbeatRetry
	case o.Response.Object.Resource == kubeapi.Nodes:
		h.node, h.report = o.Response.Object, now+reportInterval
	default:
		h.lease = o.Response.Object
		if !read { // A Lease that was only read still has to be renewed, which is due at once.
			h.renew = now + renewInterval
		}
	}
}

func (h *heartbeat) fold(x uint64) uint64 {
	return rng.Fold(x, rng.Bit(h.node != nil), rng.Bit(h.lease != nil), rng.Bit(h.missing), h.call, uint64(h.renew),
		uint64(h.report))
}

// nodeObject is the Node that a kubelet registers.
func nodeObject(now sim.Time, name, address string) json.Value {
	const amounts = `{"cpu":"4","memory":"16Gi","pods":"110"}`
	o := json.Filled(`{"apiVersion":"v1","kind":"Node","metadata":{"name":$},"status":{"capacity":#,"allocatable":#,`+
		`"conditions":#,"addresses":[{"type":"InternalIP","address":$},{"type":"Hostname","address":$}],`+
		`"daemonEndpoints":{"kubeletEndpoint":{"Port":10250}},"nodeInfo":{"architecture":"amd64","operatingSystem":"linux",`+
		`"kubeletVersion":"v1.37.2"}}}`,
		name, amounts, amounts, nodeConditions(now, now), address, name)
	for _, l := range nodeLabels(name) {
		o = o.With(json.String(l.Value), "metadata", "labels", l.Name)
	}
	return o
}

func (h *heartbeat) address() string {
	if h.controlPlane {
		return kubeadm.Address(h.number)
	}
	return workerAddress(h.number)
}

func workerAddress(number int) string { return "192.168.0." + strconv.Itoa(number) }

// marked adds kubeadm's label and taint to a control plane node.
func (h *heartbeat) marked(node json.Value) json.Value {
	if !h.controlPlane {
		return node
	}
	const role = "node-role.kubernetes.io/control-plane"
	node = node.With(json.String(""), "metadata", "labels", role)
	return node.With(json.Filled(`[{"effect":"NoSchedule","key":$}]`, role), "spec", "taints")
}

// nodeConditions are those of a node that has been healthy since some time.
func nodeConditions(now, since sim.Time) string {
	var list []string
	for _, c := range [...][4]string{
		{"MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"},
		{"DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"},
		{"PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"},
		{"Ready", "True", "KubeletReady", "kubelet is posting ready status"},
	} {
		list = append(list, json.Fill(`{"type":$,"status":$,"reason":$,"message":$,"lastHeartbeatTime":$,`+
			`"lastTransitionTime":$}`, c[0], c[1], c[2], c[3], kubeapi.Timestamp(now), kubeapi.Timestamp(since)))
	}
	return "[" + strings.Join(list, ",") + "]"
}
