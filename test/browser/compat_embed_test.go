package browser

import (
	"cmp"
	"encoding/json"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestEmbedsBehaveAsRecorded compares what each call returns, fires and leaves behind with the baselines.
func TestEmbedsBehaveAsRecorded(t *testing.T) {
	t.Parallel()
	for _, commit := range []string{"e9c03cfa", "f3611e96", "a45cf07f"} {
		t.Run(commit, func(t *testing.T) { checkEmbeds(t, compatFile(t, "../"+commit+"/embed.json")) })
	}
}

func checkEmbeds(t *testing.T, recording string) {
	var recorded []struct {
		Attributes map[string]string
		Notes      []string
	}
	if err := json.Unmarshal([]byte(recording), &recorded); err != nil || len(recorded) < 2 {
		t.Fatalf("%d recordings: %v", len(recorded), err)
	}
	p := openBare(t, "<script>"+compatFile(t, "../e9c03cfa/embed.js")+"</script>")
	for _, r := range recorded {
		attributes, _ := json.Marshal(withFormerDefaults(r.Attributes))
		notes := drive.Eval[[]string](p, "observe("+string(attributes)+")")
		if len(notes) != len(r.Notes) {
			t.Errorf("%s: %d notes, want %d", r.Attributes, len(notes), len(r.Notes))
			continue
		}
		for i, want := range r.Notes {
			if notes[i] != want {
				t.Errorf("%s\ngot  %s\nwant %s", r.Attributes, notes[i], want)
			}
		}
	}
}

// withFormerDefaults takes the changelog's upgrade step. A link needs none.
func withFormerDefaults(attributes map[string]string) map[string]string {
	if attributes["run"] == "" {
		attributes["script"] = cmp.Or(attributes["script"], "config") + " preset=article version=3.6 tcp-backoff=false"
	}
	return attributes
}
