package inspect

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/json"
)

// WarnsOf reports whether a log line is a warning or worse, and contains a phrase.
func WarnsOf(line *etcd.LogLine, phrase string) bool {
	return line.Kind.Level() > etcd.LogInfo && strings.Contains(line.Message+line.Fields, phrase)
}

// LogFields returns a line's fields. It has none if they are not valid JSON.
func LogFields(line *etcd.LogLine) json.Value {
	fields, _ := json.Parse("{" + strings.TrimPrefix(line.Fields, ",") + "}")
	return fields
}

// Gist returns a line's message, or the first clause of a long one, and its innermost error.
func Gist(line *etcd.LogLine) string {
	const long = 60
	gist := line.Message
	if len(gist) > long {
		gist, _, _ = strings.Cut(gist, "; ")
	}
	if causes := strings.Split(LogFields(line).Get("error").Text, ": "); causes[0] != "" {
		gist += " … " + causes[len(causes)-1]
	}
	return gist
}
