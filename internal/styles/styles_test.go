package styles

import (
	"regexp"
	"strings"
	"testing"
)

func TestTheBundleHoldsEverythingThatItRefersTo(t *testing.T) {
	files, err := Of("../..").Bundle()
	if err != nil {
		t.Fatal(err)
	}
	css := string(files["etcdscope.css"])
	fonts := regexp.MustCompile(`url\("?(?:\./)?([^")]+\.woff2)`).FindAllStringSubmatch(css, -1)
	if len(fonts) == 0 || strings.Contains(css, "@import") {
		t.Fatalf("the stylesheet is not bundled: %.200s", css)
	}
	for _, font := range fonts {
		if len(files[font[1]]) == 0 {
			t.Errorf("%s is missing", font[1])
		}
	}
}
