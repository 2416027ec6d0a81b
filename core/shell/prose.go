package shell

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// What people paste from articles that is not a shell command, and what to type instead.

// notACommand rejects a line by its first word, before a placeholder such as <backup> is read as a redirection.
func (r *reader) notACommand(first string) {
	line, _, _ := strings.Cut(r.text[r.pos:], "\n")
	switch refusal := absent(first); {
	case r.vars.hasAlias(first):
	case isManifestLine(first):
		r.object(r.pos, manifestMistake)
	case first == "PUT" || first == "GET" || first == "DELETE" || first == "WATCH":
		r.object(r.pos, "%s is a request, not a command. To send it, run: %s", first, requestCommand(line))
	case refusal != nil && first != "find" && first != "exec":
		r.refuse(r.pos, msg.Raw(refusal.What), refusal.Instead)
	}
}

const manifestMistake = "This looks like a Kubernetes manifest, not a command. To create the object, put the line " +
	"kubectl apply -f - <<EOF before it and the line EOF after it."

func isManifestLine(first string) bool {
	first = strings.Trim(first, `{"`)
	return first == "---" || strings.HasPrefix(first, `apiVersion"`) ||
		strings.HasSuffix(first, ":") && first[0] >= 'a' && first[0] <= 'z' && !strings.ContainsAny(first, "=$'\"")
}

// requestCommand turns notation such as PUT key=value into a command.
func requestCommand(line string) string {
	words := strings.Fields(strings.NewReplacer("=", " ", "→", " ").Replace(line))
	words = append(words, []string{"KEY", "VALUE"}[min(len(words)-1, 2):]...)
	switch words[0] {
	case "PUT":
		return "etcdctl put " + words[1] + " " + words[2]
	case "WATCH":
		return "etcdctl watch " + words[1] + " --prefix"
	case "DELETE":
		return "etcdctl del " + words[1]
	}
	return "etcdctl get " + words[1]
}

// isMetric reports whether a command's name is that of a Prometheus metric, which the simulator then shows.
func isMetric(name string) bool {
	prefix, _, found := strings.Cut(name, "_")
	return found && isName(name) &&
		strings.Contains(" etcd apiserver grpc workqueue process go os promhttp ", " "+prefix+" ")
}

// continuesManifest reports whether a line belongs to the YAML before it, so that a manifest is one mistake.
func continuesManifest(line string) bool {
	first, _, _ := strings.Cut(line, " ")
	return first == "" || first == "-" || first[0] == '#' || isManifestLine(first)
}
