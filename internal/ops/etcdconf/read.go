package etcdconf

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/yaml"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// readMembers returns the flags of each member that a text describes.
func readMembers(text string) (members []map[string]string, err error) {
	for document := range strings.SplitSeq("\n"+plain(text), "\n---") {
		value, yamlErr := yaml.Parse(document)
		switch {
		case yamlErr != nil && strings.Contains(document, "apiVersion:"):
			return nil, msg.Errorf("The manifest is not valid YAML: %s", yamlErr.Error())
		case yamlErr == nil && (value.Has("spec") || value.Has("items")):
			members = append(members, fromManifest(value)...)
		case yamlErr == nil && slices.ContainsFunc(value.Keys, isConfigKey):
			members = append(members, fromConfigFile(value))
		default:
			members = append(members, fromWords(words(document), map[string]string{})...)
		}
	}
	return slices.DeleteFunc(members, func(flags map[string]string) bool {
		return !slices.ContainsFunc(slices.Collect(maps.Keys(flags)), isConfigKey)
	}), nil
}

// plain undoes what copying from a web page adds: Markdown fences and no-break spaces.
func plain(text string) string {
	lines := slices.DeleteFunc(slices.Collect(strings.Lines(text)), func(line string) bool {
		return strings.HasPrefix(line, "```")
	})
	return strings.ReplaceAll(strings.Join(lines, ""), "\u00a0", " ")
}

func isConfigKey(key string) bool {
	return script.EtcdFlag(key) != nil || strings.HasPrefix(key, "listen-") || strings.HasPrefix(key, "initial-cluster") ||
		key == "config-file"
}

// fromManifest reads the etcd containers of a pod, of a workload's pod template or of a list of those.
func fromManifest(v json.Value) (members []map[string]string) {
	for _, item := range v.Get("items").List {
		members = append(members, fromManifest(item)...)
	}
	containers := slices.Concat(v.Get("spec", "containers").List, v.Get("spec", "template", "spec", "containers").List)
	named := func(c json.Value) bool { return c.Get("name").Text == "etcd" }
	for _, c := range containers {
		if !named(c) && (slices.ContainsFunc(containers, named) || !strings.Contains(c.Get("image").Text, "etcd")) {
			continue
		}
		variables := map[string]string{}
		for _, e := range c.Get("env").List {
			if e.Has("value") {
				variables[e.Get("name").Text] = expand(scalar(e.Get("value")), variables)
			}
		}
		var argv []string
		for _, arg := range slices.Concat(c.Get("command").List, c.Get("args").List) {
			argv = append(argv, words(scalar(arg))...)
		}
		members = append(members, fromWords(argv, variables)...)
	}
	return members
}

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

// fromConfigFile reads the file of --config-file, where a duration is a number of nanoseconds.
func fromConfigFile(v json.Value) map[string]string {
	flags := map[string]string{}
	for i, key := range v.Keys {
		flags[key] = strings.ReplaceAll(scalar(v.List[i]), ", ", ",")
		s := script.EtcdFlag(key)
		if n, ok := v.List[i].Number(); ok && n > 0 && s != nil && s.Kind == script.Span {
			flags[key] = strconv.FormatInt(n/1000, 10) + "us"
		}
	}
	return flags
}

// words splits a command line, a unit or a list of variables. It drops quotes, comments and line continuations.
func words(text string) (list []string) {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, ";") {
			continue
		}
		for _, key := range []string{"Environment=", "ExecStart="} {
			line = strings.TrimPrefix(line, key)
		}
		for _, w := range strings.Fields(line) {
			if w[0] == '#' {
				break
			}
			w = strings.NewReplacer(`"`, "", "'", "", `\`, "").Replace(w)
			switch n := len(list); {
			case w == "":
			case n > 0 && strings.HasPrefix(list[n-1], "ETCD_") && strings.HasSuffix(list[n-1], ":"): // as in a Compose file
				list[n-1] = strings.TrimSuffix(list[n-1], ":") + "=" + w
			case n > 0 && strings.HasSuffix(list[n-1], ",") && w[0] != '-' && !isVariable(strings.Split(w, "=")[0]):
				list[n-1] += w // a list that goes on in the next line
			default:
				list = append(list, w)
			}
		}
	}
	return list
}

func isVariable(name string) bool {
	return name != "" && strings.Trim(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == ""
}

// fromWords reads variables and flags. Each further etcd command begins another member. Flags win over variables.
func fromWords(list []string, variables map[string]string) (members []map[string]string) {
	flags, afterEtcd := map[string]string{}, false
	finish := func() {
		for name, value := range variables {
			flag, ok := strings.CutPrefix(name, "ETCD_")
			if flag = strings.ToLower(strings.ReplaceAll(flag, "_", "-")); ok && flags[flag] == "" {
				flags[flag] = value
			}
		}
		members, flags = append(members, flags), map[string]string{}
	}
	for i := 0; i < len(list); i++ {
		name, value, glued := strings.Cut(list[i], "=")
		switch flag := strings.TrimLeft(name, "-"); {
		case glued && isVariable(name):
			if afterEtcd && flags["name"] != "" && name != "ETCD_NAME" && variables[name] != "" {
				finish() // the next member's variables begin
				afterEtcd = false
			}
			variables[name] = expand(value, variables)
		case isEtcd(list[i]) && i+1 < len(list) && strings.HasPrefix(list[i+1], "--"):
			if afterEtcd && flags["name"] != "" {
				finish()
			}
			flags, afterEtcd = map[string]string{}, true // earlier flags were those of docker run
		case strings.HasPrefix(name, "--") && flag != "" || name != flag && isConfigKey(flag):
			if next := strings.Join(list[i+1:min(i+2, len(list))], ""); !glued && takesValue(flag, next) {
				value = next
				i++
			} else if !glued {
				value = "true"
			}
			flags[flag] = expand(strings.TrimRight(value, ",]"), variables)
		}
	}
	finish()
	return members
}

func isEtcd(word string) bool {
	return word == "etcd" || strings.HasSuffix(word, "/etcd") && !strings.ContainsAny(word, "=:")
}

func takesValue(flag, next string) bool {
	s := script.EtcdFlag(flag)
	negative := len(next) > 1 && next[1] >= '0' && next[1] <= '9'
	return next != "" && (next[0] != '-' || negative) && (s == nil || s.Kind != script.Switch)
}

// expand replaces $NAME, ${NAME} and $(NAME). A value that would grow past any setting's limit stays as it is.
func expand(value string, variables map[string]string) string {
	var out strings.Builder
	for rest := value; ; {
		before, after, found := strings.Cut(rest, "$")
		if out.WriteString(before); out.Len() > script.ClusterBytesMax {
			return value
		} else if !found {
			return out.String()
		}
		inner := strings.TrimLeft(after, "{(")
		rest = strings.TrimLeft(inner, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_")
		text, ok := variables[inner[:len(inner)-len(rest)]]
		if !ok {
			return value
		}
		if inner != after && rest != "" {
			rest = rest[1:]
		}
		out.WriteString(text)
	}
}
