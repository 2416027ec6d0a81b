package shell

import (
	"strings"
	"testing"
)

// sketch writes each call's words as they are in the text, and marks what the outline says about it.
func sketch(text string) string {
	o := OutlineOf(text)
	var calls []string
	for _, c := range o.Calls {
		var words []string
		for _, w := range c.Words {
			words = append(words, text[w.Start:w.End])
		}
		for i, isSet := range []bool{c.Substituted, c.Piped, c.Background, c.Tested, c.InLoop, c.Function != ""} {
			if isSet {
				words = append(words, "+"+[]string{"substituted", "piped", "background", "tested", "loop", "function"}[i])
			}
		}
		calls = append(calls, strings.Join(words, " "))
	}
	if o.Unfinished {
		calls = append(calls, "…")
	}
	return strings.Join(calls, ", ")
}

var outlines = map[string]string{
	"A=1 a 'b c' {1..3} >f 2>&1 # d": "A=1 a 'b c' {1..3}",
	"a | b && c || d":                "a +piped +tested, b +tested, c +tested, d",
	"a && b & c":                     "a +background, b +background, c",
	"x=$(a `b`) c":                   "b +substituted, a `b` +substituted, x=$(a `b`) c",
	"while a; do b; done":            "a +tested +loop, b +loop",

	// None of these can be run.
	"helm install a; b":                    "helm install a, b",
	"f() { a \"$@\"; }; b":                 "a \"$@\" +function, b",
	"function f {\n a\n}":                  "a +function",
	"case $1 in\n x|y) a;;\n *) b\nesac":   "a, b",
	"for ((i=0; i<3; i++)); do a; done":    "a +loop",
	"x=(1\n2); a ${x[0]} ${y/a/b} $[1]":    "x=(1\n2), a ${x[0]} ${y/a/b} $[1]",
	"diff <(a) <(b) 3>&1 |& c; ((i++)); d": "diff +piped, c, d",
	"a –prefix (b|c) d":                    "a –prefix (b|c) d",

	"a \\":            "a \\, …",
	"a 'b":            "a 'b, …",
	"a <<EOF\n$1 b":   "a, …",
	"f() {\n a":       "a +function, …",
	"case a in\nb) c": "c, …",
}

func TestOutline(t *testing.T) {
	for text, want := range outlines {
		if got := sketch(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestOutlineEndsBeforeComments(t *testing.T) {
	const command = "a '#1' b#2"
	if end := OutlineOf(command + " # c\n# d\n").End; end != len(command) {
		t.Errorf("it ends at %d", end)
	}
}

func TestTheFirstObjectionIsReported(t *testing.T) {
	_, err := Read("echo $1; x=(1); echo 'open")
	if e := mistake(err); e == nil || !e.NotSimulated || e.More || !strings.Contains(e.Error(), "$1 is not simulated") {
		t.Errorf("%+v", err)
	}
}

func FuzzOutline(f *testing.F) {
	for text := range outlines {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		sketch(text) // It panics if a word is not in the text.
		if o := OutlineOf(text); o.End > len(text) || o.OpenDocument && !o.Unfinished {
			t.Errorf("%q has %+v", text, o)
		}
	})
}
