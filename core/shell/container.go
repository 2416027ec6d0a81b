package shell

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/cobra"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Running a command in a member's container: kubectl exec, oc rsh, docker exec, crictl exec and docker run.

// container is where a command is to run.
type container struct {
	runtime string // kubectl, docker or crictl
	name    string // of the pod or container
	fresh   bool   // docker run: the container is no member's
	stdin   bool
	dir     string

	namespace, inner string // kubectl's -n and -c
}

// runtimes lists the programs that reach containers. Each group behaves like its first name. The flags are those that
// take a value; those in remote choose another machine or identity.
var runtimes = [...]struct{ names, flags, remote string }{
	{"kubectl oc", "-n --namespace -c --container --kubeconfig --pod-running-timeout --request-timeout -s --server -v",
		"--context --cluster --user --as -f --filename"},
	{"docker podman nerdctl docker-compose podman-compose", "-e --env -u --user -w --workdir --detach-keys -f --file " +
		"-p --project-name --publish -n --namespace -v --volume --mount --net --network --name --entrypoint " +
		"--volumes-from", "-H --host --context --env-file -d --detach"},
	{"crictl", "-r --runtime-endpoint --image-endpoint -c --config --timeout", ""},
}

// contained takes docker exec NAME, kubectl exec POD -- and the like off the front of a command.
func (m *meant) contained(name string) bool {
	if (name == "k3s" || name == "microk8s" || name == "minikube") && len(m.argv) > 1 &&
		(m.argv[1] == "kubectl" || m.argv[1] == "crictl") {
		m.argv = m.argv[1:]
		if len(m.argv) > 1 && m.argv[1] == "--" {
			m.argv = slices.Delete(slices.Clone(m.argv), 1, 2)
		}
		return true
	}
	if name == "k3s" {
		m.refuse(strings.Join(m.argv[:min(2, len(m.argv))], " "), absent("rke2").Instead)
	}
	for _, r := range runtimes {
		names := strings.Fields(r.names)
		if !slices.Contains(names, name) {
			continue
		}
		valued := r.flags + " " + r.remote
		n := flagsEnd(m.argv, 1, valued)
		if n < len(m.argv) && (m.argv[n] == "compose" || m.argv[n] == "container") {
			n = flagsEnd(m.argv, n+1, valued)
		}
		switch verb := strings.Join(m.argv[n:min(n+1, len(m.argv))], ""); {
		case verb == "exec", verb == "rsh" && name == "oc", verb == "run" && names[0] == "docker":
			c := container{runtime: names[0], fresh: verb == "run", stdin: verb == "rsh" || strings.Contains(name, "compose")}
			return m.enter(c, name+" "+verb, slices.Concat(m.argv[1:n], m.argv[n+1:]), r.flags, r.remote)
		case verb == "logs":
			m.kind, m.argv = operated, slices.Concat(names[:1], m.argv[1:n], m.argv[n+1:])
		case name == "oc" && verb != open && verb != "" && !slices.Contains(cobra.Tool("kubectl").Names(), verb):
			m.refuse("oc "+verb, "Use oc get, oc exec or oc rsh, with -n openshift-etcd. No login is needed.")
		case names[0] == "kubectl":
			m.argv = append([]string{"kubectl"}, m.argv[1:]...)
		case verb == "stop" && name == "crictl":
			m.kind, m.argv = operated, append([]string{"crictl stop"}, m.argv[n+1:]...)
		case verb == "ps" || verb == "ls":
			m.kind, m.argv = listing, append([]string{names[0]}, m.argv[n+1:]...)
		case verb != open:
			m.refuse(strings.TrimSpace(name+" "+verb), "Use "+name+" ps and "+name+" exec. To stop and start a member, run: "+
				"crash n1, restart n1")
		}
	}
	return false
}

// enter reads the flags, the container's name and the command.
func (m *meant) enter(c container, title string, args []string, valued, remote string) bool {
	m.env = nil // the container does not see the caller's variables
	var command []string
	named := false
	for len(args) > 0 && args[0] != "--" {
		arg := args[0]
		if arg == open && !named && c.fresh && len(args) > 1 && strings.HasPrefix(args[1], "-") {
			m.argv = []string{open} // It may be a flag such as --volume=$DIR, so the command is not known yet.
			return true
		}
		isFlag := len(arg) > 1 && arg[0] == '-'
		if named && (!isFlag || c.runtime != "kubectl") { // Only kubectl takes flags after the container's name.
			break
		}
		args = args[1:]
		if !isFlag {
			if arg != "compose" && arg != "container" {
				c.name, named = arg, true
			}
			continue
		}
		flag, value, glued := strings.Cut(arg, "=")
		if slices.Contains(strings.Fields(valued), flag) && !glued && len(args) > 0 {
			value, args = args[0], args[1:]
		}
		switch {
		case c.fresh && (flag == "-d" || flag == "--detach"):
			m.refuse(title+" "+flag, "A container can only run one command, such as etcdctl, and then exit.")
			return false
		case slices.Contains(strings.Fields(remote), flag):
			m.refuse(title+" "+flag, "Leave the flag out.")
			return false
		case flag == "-e" || flag == "--env":
			if key, text, _ := strings.Cut(value, "="); isName(key) {
				m.env = m.env.With(Var{key, text, true})
			}
		case flag == "-w" || flag == "--workdir":
			c.dir = value
		case c.runtime == "kubectl" && (flag == "-n" || flag == "--namespace"):
			c.namespace = value
		case c.runtime == "kubectl" && (flag == "-c" || flag == "--container"):
			c.inner = value
		case flag == "--entrypoint":
			command = []string{value}
		case flag == "--stdin" || flag == "--interactive" || strings.Trim(flag, "-itq") == "" && strings.Contains(flag, "i"):
			c.stdin = value != "false"
		}
	}
	if len(args) > 0 && args[0] == "--" {
		args = args[1:]
	}
	m.container, m.argv = &c, append(command, args...)
	if variable, _, assigns := strings.Cut(strings.Join(m.argv, " "), "="); assigns && isName(variable) {
		m.refuse("setting "+variable+" in a container without a shell", "Put env before it, or use sh -c.")
		return false
	}
	// A name that is not known yet may expand to the command as well.
	if len(m.argv) == 0 && c.name != open || len(m.argv) == 1 && isShell(base(m.argv[0])) {
		m.refuse("an interactive shell in a container",
			"Put the command on the same line, as in: kubectl exec -n kube-system etcd-n1 -- etcdctl member list")
		return false
	}
	return true
}

// namesEtcd reports whether the name of a pod or a container is one that etcd itself could have, unlike etcd-backup or
// kube-scheduler-n1.
func namesEtcd(name string) bool {
	pieces := strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("-_/.^$", r) })
	others := strings.Fields("apiserver backup defrag exporter guard manager metrics operator proxy restore scheduler")
	at := slices.IndexFunc(pieces, func(piece string) bool { return strings.TrimRight(piece, "0123456789") == "etcd" })
	// Only the pieces up to the one after "etcd" count, since the rest can be a node's name.
	return at >= 0 && !slices.ContainsFunc(pieces[:min(at+2, len(pieces))], func(piece string) bool {
		return slices.Contains(others, piece)
	})
}

// foreign reports whether a name belongs to something other than a member. Exact is from memberOf.
func (box *container) foreign(exact bool, h *Host) bool {
	switch {
	case box.name == "" || box.runtime == "ssh" || namesEtcd(box.name):
		return false
	case box.runtime == "kubectl":
		return true
	}
	_, isAlias := script.Name(box.name).Member()
	isID := strings.Trim(box.name, "0123456789abcdef") == "" && (exact || len(box.name) >= dockerShortID)
	return !isAlias && !isID && !slices.Contains(h.Names, box.name) && !slices.Contains(h.HostNames, box.name)
}

// memberFor is memberOf, but guesses only among members that have no names of their own. For any other name it returns
// a member that does not exist.
func (box *container) memberFor(h *Host) (member int, exact bool) {
	if box.runtime == "ssh" && (box.name == "localhost" || box.name == "127.0.0.1") {
		return h.Member, true
	}
	member, exact = memberOf(box.name, h)
	label, _, _ := strings.Cut(box.name, ".")
	if n := slices.Index(h.Names, label); n >= 0 && label != "" {
		return n + 1, true
	}
	specific := box.runtime == "ssh" || namesEtcd(box.name) && strings.ContainsAny(box.name, "0123456789")
	if !exact && specific && member >= 1 && member <= len(h.Names) && h.Names[member-1] != "" {
		return len(h.Running) + 1, false
	}
	return member, exact
}

// memberOf returns the number of the member that a pod or container name stands for, and whether the name is exact.
// Names from other clusters go by their last digit, or else mean the member on the client's own machine.
func memberOf(name string, h *Host) (member int, exact bool) {
	for i := range min(len(h.Names), len(h.HostNames)) {
		bare := strings.TrimPrefix(name, "pod/")
		if own := h.Names[i]; own != "" && (bare == own || bare == "etcd-"+own) || name != "" && name == h.HostNames[i] {
			return i + 1, true
		}
	}
	const minIDPrefix = 3
	for n := 1; n <= len(h.Running); n++ {
		if len(name) >= minIDPrefix && strings.HasPrefix(containerID(n), name) {
			return n, true
		}
	}
	for _, piece := range strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("-_/.", r) }) {
		if n, is := script.Name(piece).Member(); is {
			return n, true
		}
	}
	stem := strings.TrimRight(name, "0123456789")
	n, err := strconv.Atoi(name[len(stem):])
	if strings.TrimPrefix(stem, "pod/") == "etcd-" { // a StatefulSet counts from 0
		n++
	}
	if err == nil && n == 0 { // master-0, master-1 and master-2 are three members
		n = len(h.Running)
	}
	// A number after a dot is the end of an address or a version, not the number of a member.
	if err != nil || n < 1 || n > len(h.Running) || strings.HasSuffix(stem, ".") {
		n = h.Member
	}
	return n, false
}

// inContainer runs a command with the container's environment, and with its member as localhost.
func (c *carrier) inContainer(m meant, s streams) bool {
	box, member := m.container, c.member
	if c.hasMachines() && box.runtime != "ssh" {
		p, ended := c.findEtcdContainer(box, s)
		if p == nil {
			return ended
		}
		if !p.Running {
			c.complain(&s, 1, box.notRunning(p.Member))
			return true
		}
		if m.kind == texted {
			c.addNote(msg.New("Recent etcd images have no shell. On a real node, run etcdctl without %s -c", m.argv[0]))
		}
		member = p.Member
		c.pod = p.Pod
		defer func() { c.pod = nil }()
	} else if !box.fresh {
		found, exact, h, ended := c.reach(box)
		if !ended {
			return false
		}
		member = found
		if box.foreign(exact, &h) && m.shorthand == "" {
			c.refuse(&unsupported.Error{What: "running a command in " + box.name,
				Instead: "Only etcd's pods run commands, as in: kubectl exec etcd-n1 -- etcdctl member list"})
			return true
		}
		if failure := box.unreachable(member, &h); failure != "" {
			c.complain(&s, 1, failure)
			return true
		}
		if m.kind == login {
			name := h.name(member)
			if c.hasMachines() {
				name = box.name
			}
			c.logIn(member, name)
			return true
		}
		if !exact && box.runtime == "ssh" {
			c.addNote(msg.New("Using %s for %s", script.MemberName(member), box.name))
		} else if !exact {
			c.addNote(msg.New("Using the container of %s for %s", script.MemberName(member), box.name))
		}
	}
	if m.shorthand != "" { // also what comes of an empty $(…) where the container's name should be
		c.complain(&s, exitUnknown, "exec: "+strconv.Quote(m.shorthand)+": executable file not found in $PATH")
		return true
	}
	back, outer := c.apart(), c.member
	c.vars, c.member = nil, member
	if box.dir != "" {
		c.cd([]string{box.dir})
	}
	if !box.stdin && s.in.given {
		s.in = input{given: true}
	}
	ended := c.dispatch(m, nil, s)
	back()
	c.member = outer
	return ended
}

// unreachable returns the runtime's error if there is no such container or it is not running.
func (box *container) unreachable(member int, h *Host) string {
	exists := box.name != "" && member <= len(h.Running)
	if pod := strings.TrimPrefix(box.name, "pod/"); pod == "etcd-"+string(script.MemberName(member)) ||
		pod == "etcd-"+h.name(member) {
		exists = exists && slices.Contains([]string{"", "kube-system", "openshift-etcd"}, box.namespace)
	}
	switch {
	case exists && box.inner != "" && !strings.HasPrefix(box.inner, "etcd"):
		return "Error from server (BadRequest): container " + box.inner + " is not valid for pod " + box.name
	case exists && (member == 0 || h.Running[member-1] || box.runtime == "ssh"):
		return ""
	case box.runtime == "ssh":
		return "ssh: Could not resolve hostname " + box.name + ": Name or service not known"
	case box.runtime == "kubectl" && box.name == "":
		return "error: pod, type/name or --filename must be specified"
	case box.runtime == "kubectl" && !exists:
		return "Error from server (NotFound): pods " + strconv.Quote(strings.TrimPrefix(box.name, "pod/")) + " not found"
	case !exists:
		return "Error response from daemon: No such container: " + box.name
	}
	return box.notRunning(member)
}

func (box *container) notRunning(member int) string {
	switch box.runtime {
	case "kubectl":
		return `error: unable to upgrade connection: container not found ("etcd")`
	case "crictl":
		return "FATA[0000] execing command in container: rpc error: code = Unknown desc = " +
			"container is in CONTAINER_EXITED state"
	}
	return "Error response from daemon: container " + containerID(member) + " is not running"
}

func (m *meant) refuse(what, instead string) {
	m.kind, m.refusal = refused, cmp.Or(m.refusal, &unsupported.Error{What: what, Instead: instead})
}
