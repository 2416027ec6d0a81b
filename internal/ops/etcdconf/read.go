package etcdconf

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/yaml"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// reader collects the members from the documents of a text.
type reader struct {
	members    []*member
	configMaps map[string]json.Value // their data, by name

	notes      []msg.Text
	invalid    error // of a file with settings for etcd that is not valid YAML
	unreadable error // of any other such file; it matters only if the text has nothing else
}

// readMembers returns the members that a text describes. For a Compose file or a config file that is not valid YAML,
// it returns both an error and what it could read as words.
func readMembers(text string) (members []*member, notes []msg.Text, invalid error) {
	r := reader{configMaps: map[string]json.Value{}}
	documents := documentsOf(plain(text))
	for _, d := range documents {
		switch {
		case d.err != nil && strings.Contains(d.text, "apiVersion:"):
			return nil, nil, msg.Errorf("The manifest is not valid YAML: %v", d.problem())
		case d.err != nil && strings.Contains(d.text, "\nservices:"):
			r.invalid = msg.Errorf("The Compose file is not valid YAML: %v", d.problem())
		case d.value.Get("kind").Text == "ConfigMap":
			r.configMaps[d.value.Get("metadata", "name").Text] = d.value.Get("data")
		}
	}
	for _, d := range documents {
		before, v := len(r.members), d.value
		r.search(v, "", 0)
		switch {
		case len(r.members) > before, v.Has("spec"), v.Has("items"), v.Get("services").Kind == json.IsObject:
		case slices.ContainsFunc(v.Keys, isConfigKey):
			r.members = append(r.members, fromConfigFile(v))
		default:
			r.text(d)
			r.checkSyntax(d, len(r.members) > before)
		}
	}
	if len(r.members) == 0 {
		return nil, nil, cmp.Or(r.invalid, r.unreadable)
	}
	return pairWithFiles(r.members[:min(len(r.members), replicasMax)]), r.notes, r.invalid
}

// plain undoes what copying from a web page adds: Markdown fences and no-break spaces. Lines keep their numbers.
func plain(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if strings.HasPrefix(line, "```") {
			lines[i] = ""
		}
	}
	return strings.ReplaceAll(strings.Join(lines, "\n"), "\u00a0", " ")
}

// text reads command lines, units and variables.
func (r *reader) text(d document) {
	for _, m := range fromWords(words(d.text), nil) {
		if m.usesFile() {
			file := embeddedFile(d)
			m.readFile(file.value)
			if file.err != nil {
				r.invalid = invalidFile(file)
			}
		}
		m.supplies = d.value.Has("kind")
		if m.configured() {
			r.members = append(r.members, m)
		}
	}
}

// search looks for etcd anywhere in a YAML value, because tools nest the same few shapes at different depths. key is
// the value's key in its parent, and replicas is the closest count of replicas above it.
func (r *reader) search(v json.Value, key string, replicas int) {
	replicas = cmp.Or(count(v.Get("spec", "replicas")), replicas)
	before := len(r.members)
	switch {
	case strings.HasPrefix(key, "x-"): // a Compose file's templates for its services
	case v.Get("kind").Text == "ConfigMap":
		r.configMap(v.Get("data"))
	case v.Has("spec") && (v.Get("spec").Has("containers") || v.Get("spec", "template", "spec").Has("containers")):
		r.workload(v)
	case r.installed(v, key):
	case isContainer(v):
		r.container(v, key, nil)
	default:
		for i, child := range v.List {
			key = ""
			if v.Kind == json.IsObject {
				key = v.Keys[i]
			}
			r.search(child, key, replicas)
		}
	}
	for _, m := range r.members[before:] {
		if m.replicas == 0 {
			m.replicas = replicas
		}
	}
}

// configMap reads the files in a ConfigMap: etcd's config file, or the configuration that kubeadm stores.
func (r *reader) configMap(data json.Value) {
	for _, file := range data.List {
		v, _ := yaml.Parse(file.Text)
		if v.Get("kind").Text == "ClusterConfiguration" {
			r.installed(v.Get("etcd"), "etcd")
		} else if slices.ContainsFunc(v.Keys, func(key string) bool { return key != "name" && isConfigKey(key) }) {
			r.members = append(r.members, fromConfigFile(v))
		}
	}
}

// pairWithFiles gives each member that is started with --config-file the next config file in the text, and drops the
// objects that only supply variables to other members.
func pairWithFiles(members []*member) []*member {
	if slices.ContainsFunc(members, func(m *member) bool { return !m.supplies }) {
		members = slices.DeleteFunc(members, func(m *member) bool { return m.supplies })
	}
	var files []*member
	for _, m := range members {
		if len(m.file) > 0 && !m.usesFile() && m.installer == none {
			files = append(files, m)
		}
	}
	taken := map[*member]bool{}
	for _, m := range members {
		if m.usesFile() && len(m.file) == 0 && len(files) > 0 {
			m.file, m.mistyped, taken[files[0]], files = files[0].file, files[0].mistyped, true, files[1:]
		}
	}
	return slices.DeleteFunc(members, func(m *member) bool { return taken[m] })
}

// count returns a number of replicas, or 0 if the value is not one.
func count(v json.Value) int {
	n, _ := strconv.Atoi(v.Text)
	return min(max(n, 0), replicasMax)
}

// scalar returns a YAML value as a flag would have it.
func scalar(v json.Value) string {
	switch v.Kind {
	case json.IsTrue, json.IsFalse:
		return v.Compact()
	case json.IsArray, json.IsObject:
		var list []string
		for i, x := range v.List {
			if v.Kind == json.IsObject {
				list = append(list, v.Keys[i]+"="+scalar(x))
			} else {
				list = append(list, scalar(x))
			}
		}
		return strings.Join(list, ",")
	}
	return v.Text
}

// entries calls set for each entry of a map, of a list of NAME=VALUE, or of a list of objects with a name and a value.
// A NAME by itself has the value bare.
func entries(v json.Value, bare string, set func(name, value string)) {
	if v.Kind == json.IsString {
		v = json.Array(v)
	}
	for i, e := range v.List {
		name, value, ok := strings.Cut(e.Text, "=")
		switch {
		case v.Kind == json.IsObject:
			name, value, ok = v.Keys[i], scalar(e), e.Kind != json.IsNull
		case e.Kind == json.IsObject:
			name, value, ok = e.Get("name").Text, scalar(e.Get("value")), true
			if e.Has("valueFrom") {
				value = "$" + e.Get("valueFrom", "fieldRef", "fieldPath").Text
			}
		}
		if ok {
			set(name, value)
		} else if bare != "" {
			set(name, bare)
		}
	}
}
