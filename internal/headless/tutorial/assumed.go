package tutorial

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// Steps that a page leaves to the reader, such as "Suppose that these keys exist" or "Save this as etcd.yaml". Each
// becomes the Before of the block that needs it, so the reader sees it happen.

var (
	keyAndValue = lazy.Regexp(`^([\w/.-]+) = ([\w/.-]+)\s*(?:#.*)?$`)
	isExcerpt   = lazy.Regexp(`(?m)^\s*\.{3,}\s*$`)
	fileName    = lazy.Regexp(`[\w/.-]*\w\.(?:ya?ml|json|conf|cnf|service)\b`)
)

func (t *Tutorial) addAssumedSteps() {
	for i := range t.Blocks {
		shown := &t.Blocks[i]
		if shown.Runnable || shown.Skip || shown.isOutput {
			continue
		}
		later := t.Blocks[i+1:]
		if puts := assumedKeys(shown.Text); puts != "" && len(later) > 0 && strings.Contains(later[0].Text, "etcdctl") {
			later[0].Before += puts
		} else if i == 0 || !slices.ContainsFunc(t.Blocks[i-1].texts(), codeblock.OpensEditor) {
			t.addFile(i)
		}
	}
}

func (b *Block) texts() (list []string) {
	for _, c := range b.Commands {
		list = append(list, c.Text)
	}
	return list
}

// assumedKeys returns the commands that write a block of lines such as "foo = bar", or "" for any other block.
func assumedKeys(text string) string {
	var puts strings.Builder
	for line := range strings.Lines(strings.TrimSpace(text)) {
		m := keyAndValue().FindStringSubmatch(strings.TrimSpace(line))
		if m == nil {
			return ""
		}
		puts.WriteString("\netcdctl put " + m[1] + " " + m[2])
	}
	return puts.String()
}

// addFile writes a block to the file that its introduction or first comment names, if a command reads that. The command
// usually comes later, but a long file may be kept for the end of the page.
func (t *Tutorial) addFile(at int) {
	const nearby = 200
	shown := &t.Blocks[at]
	heading, _, _ := strings.Cut(strings.TrimPrefix(shown.Text, "---\n"), "\n")
	if !strings.HasPrefix(heading, "#") {
		heading = ""
	}
	names := fileName().FindAllString(shown.Intro[max(len(shown.Intro)-nearby, 0):]+" "+heading, -1)
	if len(names) == 0 || strings.Contains(names[len(names)-1], "/manifests/") || isExcerpt().MatchString(shown.Text) {
		return
	}

	name := path.Base(names[len(names)-1])
	if !writeBefore(t.Blocks[at+1:], name, shown.Text) && strings.Contains(heading, name) {
		writeBefore(t.Blocks[:at], name, shown.Text)
	}
}

// writeBefore has a file written before the first block that reads it, and reports whether there is one.
func writeBefore(blocks []Block, name, text string) bool {
	for i := range blocks {
		for _, command := range blocks[i].texts() {
			file := fileReadBy(command, name)
			if file == "" {
				continue
			}
			if directory := path.Dir(file); directory != "." {
				blocks[i].Before += "\nmkdir -p " + directory
			}
			blocks[i].Before += "\n" + writeFile(file, text)
			return true
		}
	}
	return false
}

// fileReadBy returns the path under which etcd, kubectl or a certificate tool is given a file of that name, or "".
func fileReadBy(command, name string) string {
	if !slices.Contains([]string{"etcd", "kubectl", "cfssl", "openssl"}, firstWords(command).Program()) ||
		strings.Contains(command, " > ") {
		return ""
	}
	for _, file := range fileName().FindAllString(command, -1) {
		if path.Base(file) == name && !strings.HasPrefix(file, "//") {
			return file
		}
	}
	return ""
}
