package plan

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Steps that a page leaves to the reader, such as "Suppose that these keys exist" or "Save this as etcd.yaml". Each
// joins the preparation of the block that needs it, so the reader sees it happen.

type assumed struct {
	command string
	reason  msg.Text
}

var (
	keyAndValue = lazy.Regexp(`^([\w/.-]+) = ([\w/.-]+)\s*(?:#.*)?$`)
	isExcerpt   = lazy.Regexp(`(?m)^\s*\.{3,}\s*$`)
	fileName    = lazy.Regexp(`[\w/.-]*\w\.(?:ya?ml|json|conf|cnf|service)\b`)
)

func (plan *Plan) assumeSteps() {
	for i := range plan.Blocks {
		shown := &plan.Blocks[i]
		if shown.Runnable || shown.Skip || shown.isOutput {
			continue
		}
		later := plan.Blocks[i+1:]
		puts := assumedKeys(shown.Text)
		if puts != nil && len(later) > 0 && strings.Contains(later[0].Text, "etcdctl") {
			later[0].assumed = append(later[0].assumed, puts...)
		} else if i == 0 || !slices.ContainsFunc(plan.Blocks[i-1].Commands, codeblock.Command.OpensEditor) {
			plan.assumeFile(i)
		}
	}
}

// assumedKeys returns the commands that write a block of lines such as "foo = bar", or nil for any other block.
func assumedKeys(text string) (puts []assumed) {
	for line := range strings.Lines(strings.TrimSpace(text)) {
		m := keyAndValue().FindStringSubmatch(strings.TrimSpace(line))
		if m == nil {
			return nil
		}
		puts = append(puts, assumed{"etcdctl put " + m[1] + " " + m[2], msg.New("The page lists this key above")})
	}
	return puts
}

// assumeFile writes a block to the file that its introduction or first comment names, if a command reads that. The
// command usually comes later, but a long file may be kept for the end of the page.
func (plan *Plan) assumeFile(at int) {
	const nearby = 200
	shown := &plan.Blocks[at]
	heading, _, _ := strings.Cut(strings.TrimPrefix(shown.Text, "---\n"), "\n")
	if !strings.HasPrefix(heading, "#") {
		heading = ""
	}
	names := fileName().FindAllString(shown.Intro[max(len(shown.Intro)-nearby, 0):]+" "+heading, -1)
	if len(names) == 0 || strings.Contains(names[len(names)-1], "/manifests/") || isExcerpt().MatchString(shown.Text) {
		return
	}

	name := path.Base(names[len(names)-1])
	if !writeBefore(plan.Blocks[at+1:], name, shown.Text) && strings.Contains(heading, name) {
		writeBefore(plan.Blocks[:at], name, shown.Text)
	}
}

// writeBefore has a file written before the first block that reads it, and reports whether there is one.
func writeBefore(blocks []Block, name, text string) bool {
	for i := range blocks {
		for _, c := range blocks[i].Commands {
			file := fileReadBy(c.First(), name)
			if file == "" {
				continue
			}
			reason := msg.New("The page shows this file, but leaves it to the reader to save")
			if directory := path.Dir(file); directory != "." {
				blocks[i].assumed = append(blocks[i].assumed, assumed{"mkdir -p " + directory, reason})
			}
			blocks[i].assumed = append(blocks[i].assumed, assumed{WriteFile(file, text), reason})
			return true
		}
	}
	return false
}

// fileReadBy returns the path under which etcd, kubectl or a certificate tool is given a file of that name, or "".
func fileReadBy(call codeblock.Call, name string) string {
	if !isAny(call.Words, "etcd", "kubectl", "cfssl", "openssl") || call.Writes != "" {
		return ""
	}
	for _, file := range fileName().FindAllString(call.Join(), -1) {
		if path.Base(file) == name && !strings.HasPrefix(file, "//") {
			return file
		}
	}
	return ""
}
