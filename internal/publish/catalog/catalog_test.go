package catalog_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/etcdscope/etcdscope/internal/publish/catalog"
)

func TestCatalogsAreComplete(t *testing.T) {
	messages, err := catalog.Extract(os.DirFS("../../.."))
	if err != nil {
		t.Fatal(err)
	}
	names, err := filepath.Glob("../../../static/*.po")
	if err != nil || len(names) == 0 {
		t.Fatalf("found no catalog: %v", err)
	}
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		problems, err := catalog.Check(string(text), messages)
		if err != nil || len(problems) > 0 {
			t.Errorf("static/%s is out of date (%v). Run make messages, then fill in the translations:\n%s", filepath.Base(name),
				err, strings.Join(problems, "\n"))
		}
	}
}

func extract(name, source string) ([]catalog.Message, error) {
	return catalog.Extract(fstest.MapFS{name: {Data: []byte(source)}})
}

func TestExtraction(t *testing.T) {
	for _, c := range []struct{ name, source, want string }{
		{"web/a/a_js.go", `package a
			const long = "two " + "parts"
			func say(kind int, template string, args ...any) { tr.T(template, args...) }
			func f() {
				tr.T(long); tr.N(n, "%d key", "%d keys", n); msg.Mark("5% full"); msg.New("%v: %v", a, b)
				e.say(1, "wrapped %s", key); fmt.Sprintf("not a message")
			}`, "two parts; %d key/%d keys; 5% full; wrapped %s"},
		{"web/internal/narrate/say/values.go", `package say; var _ = tr.T("%s and %s", a, b)`, "%s and %s"},
		{"web/a/a_test.go", `package a; var _ = tr.T("in a test")`, ""},
		{"static/a.js", "t('It\\'s ' +\n 'long', 1); host.translate('Notes'); list.at('x'); split('y')", "It's long; Notes"},
		{"static/index.html", `<!doctype html><body data-x><input placeholder="Find"><p title="Tip">Two
			words <kbd>Tab</kbd> · <b translate="no">etcd</b></p><svg><text>n1</text></svg></body>`, "Find; Tip; Two words"},
	} {
		messages, err := extract(c.name, c.source)
		var got []string
		for _, m := range messages {
			got = append(got, strings.TrimSuffix(m.ID+"/"+m.Plural, "/"))
		}
		if err != nil || strings.Join(got, "; ") != c.want {
			t.Errorf("%s: got %q, %v; want %s", c.name, got, err, c.want)
		}
	}
}

func TestBadMessagesAreReported(t *testing.T) {
	for _, c := range []struct{ name, source, want string }{
		{"core/a/a.go", `package a; var _ = msg.New("key " + key)`, "not a constant"},
		{"core/a/a.go", `package a; var _ = msg.New("%s is %s", key)`, "2 verbs but 1 arguments"},
		{"core/a/a.go", `package a; var _, _ = msg.Plural(1, "%d key", "%d keyz", 1), msg.Plural(1, "%d key", "%d keys", 1)`,
			"another plural"},
		{"static/a.js", "x = t('Class ' + code)", "not a single-quoted string"},
	} {
		if _, err := extract(c.name, c.source); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.source, err, c.want)
		}
	}
}

const header = `# A comment.
msgid ""
msgstr ""
"Language: fr\n"
"Plural-Forms: nplurals=2; plural=(n > 1);\n"

`

func TestCheck(t *testing.T) {
	const id = "msgid \"sent|%d to %s\"\n"
	const good = id + "msgstr \"envoyé|à %[2]s : %[1]d\"\n"
	messages := []catalog.Message{{ID: "sent|%d to %s", Format: true}}
	for _, c := range []struct{ entries, want string }{
		{good, ""},
		{"", "missing"},
		{id + `msgstr ""`, "untranslated"},
		{"#, fuzzy\n" + good, "fuzzy"},
		{good + "\n" + good, "duplicate"},
		{good + "\nmsgid \"old\"\nmsgstr \"vieux\"\n", "obsolete"},
		{good + "\n#~ msgid \"old\"\n#~ msgstr \"vieux\"\n", "obsolete"},
		{id + `msgstr "envoyé|à %s : %d"`, "different format verbs"},
		{id + `msgstr "envoyé|%d"`, "different format verbs"},
		{id + `msgstr "envoyé|%d à %s, 100 %"`, "different format verbs"},
		{id + `msgstr "envoyé %d à %s"`, "different | or $name marks"},
	} {
		problems, err := catalog.Check(header+c.entries, messages)
		if got, _, _ := strings.Cut(strings.Join(problems, "\n"), ":"); err != nil || got != c.want {
			t.Errorf("%s: got %q, %v; want %q", c.entries, problems, err, c.want)
		}
	}
}

func TestUpdateKeepsTranslationsAndDropsTheRest(t *testing.T) {
	got, err := catalog.Update(header+`msgid "old"
msgstr "vieux"

# Checked against the manual.
#, fuzzy
msgid "Say \"hi\""
msgstr "Dites "
"\"salut\""
`, []catalog.Message{
		{ID: `Say "hi"`, Files: []string{"a.go", "b.js"}},
		{ID: "%d key", Plural: "%d keys", Format: true, Files: []string{"a.go"}},
	})
	want := header + `# Checked against the manual.
#: a.go b.js
#, fuzzy
msgid "Say \"hi\""
msgstr "Dites \"salut\""

#: a.go
#, go-format
msgid "%d key"
msgid_plural "%d keys"
msgstr[0] ""
msgstr[1] ""
`
	if err != nil || got != want {
		t.Errorf("got %v and\n%s\nwant\n%s", err, got, want)
	}
}
