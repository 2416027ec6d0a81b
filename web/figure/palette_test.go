package figure_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/scene"
)

func TestTheStyleSheetHasThePalette(t *testing.T) {
	css, err := os.ReadFile("../../static/styles/figure/parts.css")
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range scene.Palette {
		_, rule, _ := strings.Cut(string(css), "  "+v.Name+": ")
		rule, _, _ = strings.Cut(rule, ";")
		if want := fmt.Sprintf("light-dark(%s, %s)", v.Light, v.Dark); !strings.Contains(rule, want) && rule != v.Light {
			t.Errorf("%s is %q, want %s", v.Name, rule, want)
		}
	}
}
