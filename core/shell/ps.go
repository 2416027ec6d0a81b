package shell

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/rng"
)

// docker ps and crictl ps. A machine has one container, that of its etcd member.

const etcdImage = "registry.k8s.io/etcd"

// dockerShortID is how many digits of an ID docker prints.
const dockerShortID = 12

// containerID returns the 64 hexadecimal digits that identify a member's container.
func containerID(member int) string { return hexDigest(rng.Name("container"), uint64(member)) }

// hexDigest makes up 64 hexadecimal digits.
func hexDigest(seed, number uint64) (id string) {
	for part := range uint64(4) {
		id += fmt.Sprintf("%016x", rng.Mix(seed, number<<2|part))
	}
	return id
}

// psQuery is what the flags of ps ask for.
type psQuery struct {
	quiet, full, all, exitedOnly bool
	format, name                 string
}

func parsePS(argv []string) (q psQuery, refusal *unsupported.Error) {
	for args := argv[1:]; len(args) > 0; {
		// In a group of flags such as -aqf, the f takes a value, so it is split off.
		if letters, ok := strings.CutSuffix(args[0], "f"); ok && len(letters) > 1 && strings.Trim(letters, "aql") == "-" {
			args = append([]string{letters, "-f"}, args[1:]...)
		}
		flag, value, glued := strings.Cut(args[0], "=")
		args = args[1:]
		if slices.Contains(strings.Fields("-f --filter --name --label -s --state --format -o --output"), flag) &&
			!glued && len(args) > 0 {
			value, args = args[0], args[1:]
		}
		state := strings.TrimPrefix(strings.ToLower(value), "status=")
		switch isFilter := flag == "-f" || flag == "--filter" || flag == "--name" || flag == "--label"; {
		case len(flag) > 1 && flag[0] == '-' && strings.Trim(flag[1:], "aql") == "":
			q.all, q.quiet = q.all || strings.ContainsAny(flag, "al"), q.quiet || strings.Contains(flag, "q")
		case flag == "--quiet":
			q.quiet = true
		case flag == "--all" || flag == "--latest":
			q.all = true
		case flag == "--no-trunc":
			q.full = true
		case flag == "--format" || flag == "-o" || flag == "--output":
			q.format = value
		case (isFilter || flag == "-s" || flag == "--state") && (state == "running" || state == "exited"):
			q.all, q.exitedOnly = state == "exited", state == "exited"
		case isFilter:
			q.name = strings.Trim(value[strings.LastIndexByte(value, '=')+1:], "^$")
		case flag != open:
			return q, &unsupported.Error{What: argv[0] + " ps " + flag, Instead: "Use -q, -a or a filter by name."}
		}
	}
	return q, nil
}

func (c *carrier) ps(argv []string, s streams) bool {
	q, refusal := parsePS(argv)
	if refusal != nil {
		c.refuse(refusal)
		return true
	}
	if c.hasMachines() {
		return c.listContainers(argv[0], q, s)
	}
	if q.name != "" && !namesEtcd(q.name) {
		c.refuse(&unsupported.Error{What: "a container other than etcd",
			Instead: "To list etcd's container, run: " + argv[0] + " ps"})
		return true
	}
	h, ended := c.host(Wanted{})
	if !ended {
		return false
	}
	if member, exact := memberOf(q.name, &h); exact { // the filter names a member: list its machine
		h.Member = member
		if member > len(h.Running) {
			h.Member = 0
		}
	}
	running := h.Member > 0 && h.Running[h.Member-1]
	shown := h.Member > 0 && (running && !q.exitedOnly || !running && q.all)
	id, pod := containerID(h.Member), "etcd-"+h.name(h.Member)
	list := dockerList
	if argv[0] == "crictl" {
		list = crictlList
	}
	head, row, tail := list(q, id, pod, running)
	if row == "" || strings.Contains(row, "{{") {
		c.refuse(&unsupported.Error{What: "the format " + q.format + " of " + argv[0] + " ps", Instead: "Use -q."})
		return true
	}
	if !shown {
		row = ""
	}

	const columnGap = 3
	table := tabwriter.NewWriter(s.out, 0, 0, columnGap, ' ', 0)
	_, _ = table.Write([]byte(head + row + tail)) // a strings.Builder does not fail
	_ = table.Flush()
	c.status = 0
	return true
}

// dockerList and crictlList return the output in three parts: before, for and after the container. They leave out the
// columns about age, which the simulator does not know.
func dockerList(q psQuery, id, pod string, running bool) (head, row, tail string) {
	status, name := "Up", "k8s_etcd_"+pod+"_kube-system_0"
	if !running {
		status = "Exited (137)"
	}
	if !q.full {
		id = id[:dockerShortID]
	}
	switch {
	case q.quiet:
		return "", id + "\n", ""
	case q.format == "":
		return "CONTAINER ID\tIMAGE\tCOMMAND\tSTATUS\tNAMES\n", id + "\t" + etcdImage + "\t\"etcd\"\t" + status + "\t" +
			name + "\n", ""
	case !strings.HasPrefix(q.format, "{{"):
		return "", "", ""
	}
	return "", strings.NewReplacer("{{.ID}}", id, "{{.Names}}", name, "{{.Image}}", etcdImage, "{{.Status}}", status).
		Replace(strings.NewReplacer("{{ ", "{{", " }}", "}}").Replace(q.format)) + "\n", ""
}

func crictlList(q psQuery, id, pod string, running bool) (head, row, tail string) {
	state := "Running"
	if !running {
		state = "Exited"
	}
	switch {
	case q.format == "json":
		c := json.Object([]string{"id", "metadata", "state"}, json.String(id),
			json.Object([]string{"name"}, json.String("etcd")), json.String("CONTAINER_"+strings.ToUpper(state)))
		return `{"containers":[`, c.Compact(), "]}\n"
	case q.format != "" && q.format != "table":
		return "", "", ""
	case q.quiet:
		return "", id + "\n", ""
	case !q.full:
		id = id[:shortID]
	}
	return "CONTAINER\tIMAGE\tSTATE\tNAME\tPOD\n", id + "\t" + etcdImage + "\t" + state + "\tetcd\t" + pod + "\n", ""
}
