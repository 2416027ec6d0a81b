package snippet

import (
	"html"
	"os"
	"strings"
	"testing"
)

func TestAnOrdinaryScriptStaysReadable(t *testing.T) {
	const want = `<div><etcd-scope view="keys" script="
  put color red &
  cut n1 > n2
"></etcd-scope></div>`
	if got := opening("keys", "", "put color red &\ncut n1 > n2\n") + closing; got != want {
		t.Errorf("got\n%s", got)
	}
}

// `make recipes` builds awkward.md with each site generator, and checks that the script arrives.
func TestTheRecipesHaveTheSnippetOfTheAwkwardScript(t *testing.T) {
	script, err := os.ReadFile("../../../test/recipes/awkward.etcd")
	if err != nil {
		t.Fatal(err)
	}
	element := opening("console", "", string(script), "speed", "2") + closing
	page, err := os.ReadFile("../../../test/recipes/awkward.md")
	if err != nil || !strings.Contains(string(page), element) {
		t.Errorf("awkward.md (%v) lacks\n%s", err, element)
	}
	value := strings.ReplaceAll(strings.Split(element, `"`)[5], "\n  ", "\n")
	if got := html.UnescapeString(value); got != "\n"+string(script) {
		t.Errorf("a browser would read%s", got)
	}
}
