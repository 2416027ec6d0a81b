package browser

import (
	_ "embed"
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

//go:embed first_screen_fit.js
var firstScreenFit string

func TestEverySceneOfTheFirstScreenFits(t *testing.T) {
	t.Parallel()
	for _, size := range []drive.Size{{W: 390, H: 664}, {W: 360, H: 640}, {W: 820, H: 1100}, {W: 1024, H: 700},
		{W: 1366, H: 650}, {W: 1920, H: 1080}} {
		for _, language := range []string{"en", "vi"} {
			t.Run(fmt.Sprintf("%dx%d/%s", size.W, size.H, language), func(t *testing.T) {
				s := firstVisit(t, site.URL, drive.Setting{Size: size, ReducedMotion: true})
				for _, problem := range drive.Eval[[]string](s.Page, fmt.Sprintf("(%s)(%q)", firstScreenFit, language)) {
					t.Error(problem)
				}
			})
		}
	}
}
