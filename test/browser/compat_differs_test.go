package browser

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// differingRun has a digest that no replay reaches.
const differingRun = "#v=1&m=0.1&members=3&preset=article&seed=7&a=900000+put+color+red&t=1000000&h=00000001"

func TestCompatThePageSaysThatARunDiffers(t *testing.T) {
	t.Parallel()
	s := open(t, differingRun, drive.Setting{Phone: true})
	s.See("#differs", "This run differs from the original")
	s.Reload()
	s.awaitCluster()
	s.See("#differs", "This run differs from the original")
	s.wants("do crash n1")
	s.Gone("#differs", "")
	s.Wait("a new digest", `/crash\+n1.*&h=(?!00000001)/.test(history.state.etcdscope)`)
	s.Reload()
	s.awaitCluster()
	s.becomes("n1", "down")
	if s.Sees("#differs", "") {
		t.Error("a run that the user has changed and saved is said to differ")
	}
}

// differingStorage is the corpus as if another model had written it, with digests.
func differingStorage(t *testing.T) string {
	t.Helper()
	return strings.NewReplacer("&m=0.1", "&m=0.0", "&panel=", "&h=00000001&panel=").Replace(compatFile(t, "storage.json"))
}

func TestCompatSavedRunsAndLessonsSayThatTheyDiffer(t *testing.T) {
	t.Parallel()
	s := compatOpen(t, differingStorage(t), "#lesson/S4", drive.Setting{})
	s.See("#differs", "This run differs from the original")
	s.wants("take S1")
	s.Gone("#differs", "")
	s.choose("run", "runs")
	s.See("#dlg-runs li", "Saved with another model version")
	s.ClickText("#dlg-runs button", "Open")
	s.See("#differs", "This run differs from the original")
}

func TestCompatMinimalEmbedsSayThatARunDiffers(t *testing.T) {
	t.Parallel()
	p := openEmbed(t, `controls="none"`)
	drive.Eval[bool](p, `(addEventListener('etcdscope:differs', (e) => { window.told = e.detail; }),
		one.setAttribute('run', '`+differingRun+`'), true)`)
	p.Wait("the event", `window.told?.at === 1000 && told.text.includes('differs')`)
	p.WaitInFrame("the warning", `document.getElementById('differs')?.checkVisibility()`)
	p.Wait("the state to say so", `one.getState().then((state) => state.differs)`)
	if svg := drive.Eval[string](p, `one.exportImage('svg').then((file) => file.text())`); !strings.Contains(svg,
		"This run differs") {
		t.Error("the exported picture has no warning")
	}
}
