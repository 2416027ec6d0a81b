// Package yaml compares core/yaml with what kubectl is built with.
package yaml

import (
	"flag"
	"strings"
	"testing"

	"pgregory.net/rapid"
	library "sigs.k8s.io/yaml"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/yaml"
	_ "github.com/etcdscope/etcdscope/internal/testkit/fixedseed"
)

// texts are those that are something else without quotes, or need a style of their own.
var texts = []string{"", " ", "a", "true", "yes", "No", "off", "y", "null", "~", "1", "010", "0x1f", "0b11", "0o17",
	"08",
	"1_000", "-5", "+5", "1.5", "1.", ".5", "1e3", "1E-3", ".inf", ".nan", "-", "--", "---", "--- a", "...", "- a",
	"-a",
	"? a", "?a", ": a", ":a", "a: b", "a:b", "a:", "a #b", "a#b", "#a", "&a", "*a", "!a", "|a", ">a", "%a", "@a",
	"`a",
	"{a", "[a", "]a", ",a", "'a'", "\"a\"", "it's", "a b", "a  b", " a", "a ", "a\tb", "\ta", "a\nb", "a\nb\n",
	"a\n\n", "\na",
	"\n", " a\nb", "a \nb", "a\n b\nc", "a\n\n\nb", "é", "日本", "\x01", "\x7f", "\u00a0", "😀", "1:30", "1:99",
	"190:20:30.15", "2026-01-01", "2026-1-1", "2026-13-01", "2026-02-30", "2026-01-01T00:00:00Z",
	"2026-01-01 10:00:00",
	"2026-01-01t1:2:3.5+01:00", "<<", "=", "a\\b", "\\n", "123456789012345678901234567890", "18446744073709551615",
	"0.1",
	"1.10", "-0", "-0.0", "1,000", "a,b", "a]b", "a?b", "{}", "[]", "a\r", "a\\", strings.Repeat("word ", 30) + "end",
	strings.Repeat("two  ", 30) + "end", strings.Repeat("it's ", 30) + ": end", strings.Repeat("x", 100) + " a b",
	strings.Repeat("# \"q\" ", 30) + "\x01 end  of it", strings.Repeat("a: b  c ", 20) + "\x01"}

var text = rapid.OneOf(rapid.SampledFrom(texts), rapid.StringMatching(`[a-c0-9 :#\-.'"\n]{0,12}`))

func value(depth int) *rapid.Generator[json.Value] {
	return rapid.Custom(func(t *rapid.T) json.Value {
		most := 6
		if depth == 0 {
			most = 3
		}
		switch rapid.IntRange(0, most).Draw(t, "kind") {
		case 0, 1:
			return json.String(text.Draw(t, "text"))
		case 2:
			return json.Int(rapid.Int64().Draw(t, "number"))
		case 3:
			return rapid.SampledFrom([]json.Value{{}, json.Bool(true), json.Bool(false)}).Draw(t, "word")
		case 4:
			return json.Array(rapid.SliceOfN(value(depth-1), 0, 3).Draw(t, "list")...)
		}
		m := json.Object(nil)
		key := rapid.SampledFrom(texts).Draw(t, "odd")
		if !strings.ContainsAny(key, "\n\r") && key != "<<" && len(key) < 100 {
			return m.With(value(depth-1).Draw(t, "value"), key)
		}
		// the library's order of keys in which digits and signs are mixed depends on the order in which it meets them
		name := rapid.SampledFrom([]string{`[ab][ab.\-]{0,4}`, `a[0-9]{0,3}`}).Draw(t, "names")
		for _, key := range rapid.SliceOfN(rapid.StringMatching(name), 0, 4).Draw(t, "keys") {
			m = m.With(value(depth-1).Draw(t, "value"), key)
		}
		return m
	})
}

func init() {
	_ = flag.Set("rapid.checks", "20000") // they take a second; -rapid.checks overrides it
}

// TestWrite writes values as the library does, and reads them back.
func TestWrite(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		v := value(4).Draw(t, "value")
		want, err := library.JSONToYAML([]byte(v.Compact()))
		if err != nil {
			t.Fatal(err)
		}
		got := yaml.Format(v)
		if got != string(want) {
			t.Fatalf("%s is written\n%s\nnot\n%s", v.Compact(), got, want)
		}
		if back, err := yaml.Parse(got); err != nil || !back.Equal(v.Sorted()) {
			t.Fatalf("%s\nis read as %s, %v", got, back.Compact(), err)
		}
	})
}

// pieces are what YAML is made of.
var pieces = []string{"\n", "\n", "\n", "\n  ", "\n  ", "\n    ", " ", "  ", "- ", "- ", "a: ", "b: ", "c: ", "a:",
	"1", "x", "x y", "# no\n",
	"{", "}", "[", "]", ", ", ",", ": ", ":", "\"", "'", "\"a b\"", "'c''d'", "\"\\n\\x41\"", "|", "|-", "|+", ">",
	">-", "|2", "---\n", "...\n",
	"? ", "&a ", "*a", "!!str ", "\t", "true", "yes", "~", "1.50", "0x10", "-", "<<: ", "é", "\\", "@", "%", "a\nb",
	"\r\n"}

// TestRead reads any text as the library does.
func TestRead(t *testing.T) {
	read := 0
	rapid.Check(t, func(t *rapid.T) {
		s := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 16).Draw(t, "pieces"), "")
		compare(t, s, &read)
	})
	t.Log("read by both:", read)
}

type fataler interface {
	Fatalf(format string, args ...any)
}

func compare(t fataler, s string, read *int) {
	want, wrong := library.YAMLToJSON([]byte(s))
	got, err := yaml.Parse(s)
	if err != nil {
		refusal := strings.Contains(err.Error(), "two keys are both") // the library keeps either one
		if wrong == nil && !refusal {
			t.Fatalf("%q: ours: %v, the library reads %s", s, err, want)
		}
		return
	}
	if wrong != nil {
		t.Fatalf("%q: ours reads %s, the library: %v", s, got.Compact(), wrong)
	}
	w, err := json.Parse(string(want))
	if err != nil || !w.Equal(got) {
		t.Fatalf("%q: ours reads %s, the library %s", s, got.Compact(), want)
	}
	*read++
}

// TestMistakes compares the words for what people get wrong.
func TestMistakes(t *testing.T) {
	for _, s := range []string{"a: b: c", "a: 1\nb: c: d", "a: 1\n b: 2", "a: \"x\"\n b: 2", "a: 1\nb\nc: 2",
		"a: 1\nb", "a: {b: 1\nc: 2",
		"a: [1, 2\nb: 3\n", "a: 1\n\tb: 2", "a:\n\tb: 2", "a: 1\nb: @x", "a: - b", "a: 1\nb: \"x", "- a\nb: 1",
		"a: 1\n- b",
		"a:\n    b: 1\n  c: 2", "a: 1\nb: \"\\q\"", "a: x\nb: 'it's'"} {
		_, want := library.YAMLToJSON([]byte(s))
		_, err := yaml.Parse(s)
		if err == nil || want == nil || err.Error() != want.Error() {
			t.Errorf("%q: ours: %v\nthe library: %v", s, err, want)
		}
	}
}
