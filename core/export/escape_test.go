package export

import "testing"

func TestMermaidTextCoversEachCharacter(t *testing.T) {
	if got, want := mermaidText("#;<>%"), "#35;#59;#lt;#gt;#37;"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
