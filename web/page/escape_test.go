package page

import (
	stdhtml "html"
	"strings"
	"testing"
)

func TestEmbedCodeEscapesTheAddress(t *testing.T) {
	const home = `https://x.example/"><b>/`
	form := html(shareForm(&Options{Home: home, Embed: home + "embed.html"}, "#v=1", "", shortLink{}, three()))
	// Unescaping once gives the code as it is copied. Only the plain link may have the address as it is.
	if n := strings.Count(stdhtml.UnescapeString(form), home); n != 1 {
		t.Errorf("the address appears unescaped %d times:\n%s", n, form)
	}
}
