package codeblock

import (
	"slices"
	"strings"
	"testing"
)

// describe writes each command, and then "=>" before each line of its output.
func describe(b Block) string {
	var lines []string
	for _, c := range b.Commands {
		lines = append(lines, c.Text)
		for _, line := range c.Output {
			lines = append(lines, "=> "+line)
		}
	}
	return strings.Join(lines, "\n")
}

var blocks = map[string]struct{ text, want string }{
	"a prompt and output": {"$ etcdctl put tea green\nOK", "etcdctl put tea green\n=> OK"},
	"no prompts": {"etcdctl get tea\ntea\ngreen\netcdctl del tea\n1",
		"etcdctl get tea\n=> tea\n=> green\netcdctl del tea\n=> 1"},
	"a host's prompt":     {"[root@cp-1 ~]# etcdctl get ls\nls\ndate", "etcdctl get ls\n=> ls\n=> date"},
	"root prompts":        {"# etcdctl put tea green\nOK", "etcdctl put tea green\n=> OK"},
	"a commented command": {"# etcdctl del tea\netcdctl get tea", "etcdctl get tea"},
	"zsh":                 {"➜  docs git:(main) ✗ etcdctl get tea", "etcdctl get tea"},
	"comments": {"# Write it.\netcdctl put a '#1' # now\n// Read it.\netcdctl get a",
		"etcdctl put a '#1'\netcdctl get a"},
	"output in comments": {"etcdctl put tea green\n# OK", "etcdctl put tea green\n=> OK"},
	"output under a heading": {"etcdctl get a\n# Output:\n# a\n# 2\netcdctl del a\n# => 1",
		"etcdctl get a\n=> a\n=> 2\netcdctl del a\n=> 1"},
	"output after an arrow": {"etcdctl del a # => 1", "etcdctl del a\n=> 1"},
	"output with prompts": {"$ etcdctl put a b\n$ OK\n$ etcdctl get a\n$ a\n$ b",
		"etcdctl put a b\n=> OK\netcdctl get a\n=> a\n=> b"},
	"continuation":             {"$ etcdctl put \\\n>   tea green\nOK", "etcdctl put \\\n  tea green\n=> OK"},
	"line numbers":             {"1 $ etcdctl put tea green\n2 OK", "etcdctl put tea green\n=> OK"},
	"indented CRLF":            {"\ufeff    etcdctl get tea\r\n    tea\r\n", "etcdctl get tea\n=> tea"},
	"a here-document":          {"cat > a <<EOF\n$ not a prompt\nEOF\nls", "cat > a <<EOF\n$ not a prompt\nEOF\nls"},
	"a prompted here-document": {"$ cat > a <<EOF\n> one\n>\ntwo\n> EOF", "cat > a <<EOF\none\n\ntwo\nEOF"},
	"a loop": {"for i in 1 2; do\n  etcdctl put $i x\ndone\nOK",
		"for i in 1 2; do\n  etcdctl put $i x\ndone\n=> OK"},
	"a group":                {"{\n  A=b\n  etcdctl get $A\n}", "A=b\netcdctl get $A"},
	"a directory named etcd": {"➜  etcd git:(main) ✗ etcdctl get a", "etcdctl get a"},
	"a function":             {"e() {\n  etcdctl \"$@\"\n}\ne get a\na", "e() {\n  etcdctl \"$@\"\n}\ne get a\n=> a"},
	"after an assignment":    {"A=b\nfrobnicate it\ndone", "A=b\nfrobnicate it\n=> done"},
	"an open quote":          {"$ etcdctl put a \"b\n$ etcdctl get a", "etcdctl put a \"b\netcdctl get a"},
	"a file after vi": {"vi etcd.conf\nETCD_NAME=a\nsystemctl start etcd",
		"vi etcd.conf\n=> ETCD_NAME=a\nsystemctl start etcd"},
	"a member's name": {"etcdctl get a\ncrash cp-3", "etcdctl get a\ncrash cp-3"},
	"another terminal": {"$ etcdctl watch a\n# in another terminal: etcdctl put a b\nPUT",
		"etcdctl watch a\n=> PUT\netcdctl put a b"},
	"watch -i": {"$ etcdctl watch -i\nwatch a\nPUT", "etcdctl watch -i\n=> PUT\nwatch a"},
	"what member add prints": {"etcdctl member add d\nMember 1 added\nETCD_NAME=\"d\"",
		"etcdctl member add d\n=> Member 1 added\n=> ETCD_NAME=\"d\""},
	"a typed transaction": {"$ etcdctl txn -i\ncompares:\nvalue(\"a\") = \"b\"\n\nsuccess requests (get, put, del):\n\n" +
		"failure requests (get, put, del):\nput a b\n\nFAILURE",
		"etcdctl txn -i <<'EOF'\nvalue(\"a\") = \"b\"\n\n\nput a b\n\nEOF\n=> FAILURE"},
}

func TestRead(t *testing.T) {
	for name, c := range blocks {
		if got := describe(Read(c.text)); got != c.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, c.want)
		}
	}
}

func TestCommandsKnowTheirLines(t *testing.T) {
	b := Read("# Write it.\n$ etcdctl put \\\n  a b\nOK\n\n$ etcdctl get a\na\nb")
	if b.Commands[0].Line != 1 || b.Commands[1].Line != 5 || b.Ignored != 3 || b.Plain {
		t.Errorf("%+v", b)
	}
}

func TestAScriptHasNoOutput(t *testing.T) {
	got := Join(Commands("  # First.\n  etcdctl put \\\n    a b\n\n  ectdl get\n  OK"))
	if got != "etcdctl put \\\n  a b\nectdl get\nOK" {
		t.Errorf("got\n%s", got)
	}
}

func TestChoose(t *testing.T) {
	page := map[string]bool{
		"$ etcdctl put a b\n":                         true,
		"sudo ./bin/etcd --name a\n":                  true,
		"curl -L \\\n  http://localhost:2379/health":  true,
		"export ENDPOINTS=localhost:2379\n":           true,
		"etcdctl version: 3.6.0\n":                    false,
		"command:\n- etcd --name a\n":                 false,
		"package main\n// etcdctl get a\n":            false,
		"0 2 * * * root etcdctl snapshot save a.db\n": false,
		"etcd is a key-value store\n":                 false,
	}
	var texts []string
	for text := range page {
		texts = append(texts, text)
	}
	for i, chosen := range Choose(texts) {
		if chosen != page[texts[i]] {
			t.Errorf("%q is chosen: %v", texts[i], chosen)
		}
	}
	if slices.Contains(Choose([]string{"export A=b", "ls -l"}), true) {
		t.Error("a page without etcd has a runnable block")
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range blocks {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		lines := strings.Count(text, "\n") + strings.Count(text, "\r") + 1
		for _, c := range append(Read(text).Commands, Commands(text)...) {
			if c.Line < 0 || c.Line >= lines {
				t.Errorf("%q is on line %d of %d", c.Text, c.Line, lines)
			}
			new(Scope).Follow(c.Syntax)
			for _, call := range c.Calls {
				for _, w := range call.Words {
					if w.Start > w.End || w.End > len(c.Text) {
						t.Errorf("%+v is not in %q", w, c.Text)
					}
				}
			}
		}
	})
}
