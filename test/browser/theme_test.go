package browser

import (
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// The build rewrites light-dark() for older browsers, so this looks at the colors that come out.
func TestThemesResolve(t *testing.T) {
	t.Parallel()
	const (
		light = "rgb(20, 24, 31) rgb(124, 198, 240)" // the page's text, and the console's prompt, which is always dark
		dark  = "rgb(232, 237, 244) rgb(124, 198, 240)"
	)
	for system, want := range map[bool]string{false: light, true: dark} {
		s := open(t, three, drive.Setting{Dark: system})
		for theme, want := range map[string]string{"": want, "light": light, "dark": dark} {
			got := drive.Eval[string](s.Page, `(document.body.dataset.theme = '`+theme+`',
				['body', '.prompt label'].map(e => getComputedStyle(document.querySelector(e)).color).join(' '))`)
			if got != want {
				t.Errorf("theme %q with a dark system %v: %s, want %s", theme, system, got, want)
			}
		}
	}
}
