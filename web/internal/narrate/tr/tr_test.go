package tr_test

import (
	"errors"
	"testing"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

const french = `msgid ""
msgstr "Language: fr\n"

msgid "leader"
msgstr "chef"

msgid "%s wrote %q."
msgstr "%[2]q a été "
"écrit par %[1]s."

msgid "%d key"
msgid_plural "%d keys"
msgstr[0] "%d clé"
msgstr[1] "%d clés"

msgid "Failed: %v"
msgstr "Échec : %v"

#, fuzzy
msgid "Crash"
msgstr "Peut-être"

msgid "Pause"
msgstr ""
`

func TestTranslation(t *testing.T) {
	c, err := tr.Parse(french)
	if err != nil {
		t.Fatal(err)
	}
	tr.Use(c)
	defer tr.Use(nil)
	for _, c := range [][2]string{
		{tr.Lookup("leader"), "chef"},
		{tr.T("%s wrote %q.", "leader", "leader"), `"leader" a été écrit par leader.`},
		{tr.N(0, "%d key", "%d keys", 0), "0 clé"},
		{tr.N(2, "%d key", "%d keys", 2), "2 clés"},
		{tr.N(2, "%d lease", "%d leases", 2), "2 leases"},
		{tr.T("Failed: %v", msg.Errorf("leader")), "Échec : chef"},
		{tr.Error(errors.New("leader")), "leader"},
		{tr.T("Crash"), "Crash"},
		{tr.T("Pause"), "Pause"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
	tr.Use(nil)
	if tr.T("Failed: %v", msg.Errorf("leader")) != "Failed: leader" {
		t.Error("the nil catalog is not English")
	}
}

func TestOtherFilesAreRejected(t *testing.T) {
	for _, text := range []string{"<!doctype html>\n<title>Not found</title>\n", "msgid \"a\"\nmsgstr \"b\"\n"} {
		if _, err := tr.Parse(text); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}
