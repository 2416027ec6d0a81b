package input

import (
	"slices"
	"strings"
)

// isTag reports whether a word could be a journal's name for a program, such as etcd, k3s or docker/etcd.
func isTag(s string) bool { return isHost(strings.ReplaceAll(s, "/", "-")) }

// isEtcdTag reports whether a journal's tag stands for etcd itself. Packages put their own names around it, as in
// microk8s.daemon-etcd or etcd-wrapper. The jobs that look after etcd have such names too, but their errors are not a
// member's.
func isEtcdTag(tag string) bool {
	if !strings.Contains(tag, "etcd") {
		return false
	}
	words := strings.FieldsFunc(tag, func(c rune) bool { return strings.ContainsRune(".-_/", c) })
	last := len(words) - 1
	if last > 0 && slices.Contains([]string{"wrapper", "server", "sh"}, words[last]) {
		last--
	}
	isJob := func(word string) bool { return hasPrefix(word, "backup", "snapshot", "restore", "defrag", "check") }
	return words[last] == "etcd" && !slices.ContainsFunc(words, isJob)
}
