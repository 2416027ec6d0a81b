package launch

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/yaml"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
)

const cannotUnmarshal = "error unmarshaling JSON: while decoding JSON: json: cannot unmarshal "

// stringList is the type of the keys that a config file has as a list, and a command line with commas.
const stringList etcdflag.Type = "[]string"

// readFile replaces all flags with the contents of a config file.
func (o *Options) readFile(name string, files Files) *Exit {
	for flag := range o.Given.All() {
		if flag != "config-file" {
			o.Unused = append(o.Unused, "--"+flag)
		}
	}
	o.Given = ""
	o.fromFile = true

	text, found := files(name)
	if !found {
		return invalid("open " + name + ": no such file or directory")
	}
	file, err := yaml.Parse(text)
	if err != nil {
		return invalid("error converting YAML to JSON: " + err.Error())
	}
	if file.Kind != json.IsObject && file.Kind != json.IsNull {
		return invalid(cannotUnmarshal + kindName(file) + " into Go value of type embed.configYAML")
	}

	for i, key := range file.Keys {
		if exit := o.readKey(strings.ToLower(key), file.List[i]); exit != nil {
			return exit
		}
	}
	return o.checkFileValues()
}

func (o *Options) readKey(key string, value json.Value) *Exit {
	flag := o.flagOfKey(key)
	switch {
	case value.Kind == json.IsNull:
		return nil
	case key == "client-transport-security":
		return o.readSecurity("", value)
	case key == "peer-transport-security":
		return o.readSecurity("peer-", value)
	case key == "discovery-config" || key == "socket-options":
		return Refused(key+" in a config file", "Remove it.")
	case flag == "":
		o.Unused = append(o.Unused, key)
		return nil
	}

	want := etcdflag.TypeOf(flag)
	if in("cipher-suites log-outputs", flag) {
		want = stringList
	}
	text, got := convert(value, want)
	if got != "" {
		return invalid(cannotUnmarshal + got + " into Go struct field " + fieldOf(key) + " of type " + string(want))
	}
	if text == "" && (isURLs(flag) || flag == "initial-cluster-state") {
		return nil
	}
	return o.set(flag, text)
}

// flagOfKey returns the flag that a key at the top of a config file sets, or "" if etcd ignores the key.
func (o *Options) flagOfKey(key string) string {
	switch {
	case key == "experimental-snapshot-catch-up-entries":
		key = "experimental-snapshot-catchup-entries"
	case in("cipher-suites self-signed-cert-validity tls-min-version tls-max-version discovery-srv", key):
	case in("config-file version experimental-snapshot-catchup-entries raft-read-timeout raft-write-timeout", key),
		etcdflag.IsTLS(key), strings.HasPrefix(key, "discovery-"), strings.HasPrefix(key, "socket-"):
		return ""
	}
	if known, _ := etcdflag.Lookup(key, o.minor()); !known {
		return ""
	}
	return key
}

// readSecurity reads the section that has the certificates for clients or for peers.
func (o *Options) readSecurity(prefix string, section json.Value) *Exit {
	for i, key := range section.Keys {
		flag := prefix + key
		want := etcdflag.TypeOf(flag)
		if strings.HasPrefix(key, "allowed-") {
			flag = cmp.Or(prefix, "client-") + "cert-" + key
			want = stringList
		}
		text, got := convert(section.List[i], want)
		if got != "" || !etcdflag.IsTLS(flag) {
			continue
		}
		if exit := o.set(flag, text); exit != nil {
			return exit
		}
	}
	return nil
}

// convert returns a value as a command line would have it, or else describes the value that does not fit.
func convert(value json.Value, want etcdflag.Type) (text, got string) {
	got = kindName(value)
	switch {
	case want == etcdflag.String && got == "string":
		return value.Text, ""
	case want == etcdflag.Bool && got == "bool":
		return value.Compact(), ""
	case want == stringList && got == "array":
		var list []string
		for _, element := range value.List {
			list = append(list, element.Text)
		}
		return strings.Join(list, ","), ""
	case got != "number" || want == etcdflag.String || want == etcdflag.Bool || want == stringList:
		return "", got
	}

	text = value.Text
	if want == etcdflag.Duration {
		text += "ns"
	}
	text, err := want.Parse(text)
	if err != nil {
		return "", got + " " + value.Text
	}
	return text, ""
}

func kindName(value json.Value) string {
	switch value.Kind {
	case json.IsString:
		return "string"
	case json.IsNumber:
		return "number"
	case json.IsTrue, json.IsFalse:
		return "bool"
	case json.IsArray:
		return "array"
	default:
		return "object"
	}
}

// fieldOf returns the field of etcd's own struct that a key is decoded into.
func fieldOf(key string) string {
	if isURLs(key) && key != "listen-metrics-urls" || in("cors feature-gates host-whitelist", key) {
		return "configYAML.configJSON." + key
	}
	return "configYAML.Config." + key
}

// checkFileValues checks the values that etcd parses after it has decoded the file.
func (o *Options) checkFileValues() *Exit {
	if why := gateMistake(o.Get("feature-gates"), o.minor()); why != "" {
		return invalid(why)
	}
	for _, flag := range []string{"listen-peer-urls", "listen-client-urls", "listen-client-http-urls",
		"initial-advertise-peer-urls", "advertise-client-urls", "listen-metrics-urls"} {
		if why := o.mistake(flag, o.Get(flag)); why != "" {
			named := strings.Replace(flag, "advertise-client", "advertise-peer", 1) // as etcd misnames it
			return &Exit{Code: 1, Error: "unexpected error setting up " + named + ": " + why}
		}
	}
	return nil
}
