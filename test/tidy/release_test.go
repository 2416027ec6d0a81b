package tidy

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/version"
)

func releaseNotes(changelog, version string) (string, error) {
	cmd := exec.Command(filepath.Join(root, ".ci", "release-notes.sh"), version)
	cmd.Stdin = strings.NewReader(changelog)
	output, err := cmd.CombinedOutput()
	return string(output), err
}

func TestReleaseNotesHoldOneVersion(t *testing.T) {
	const changelog = "# Changelog\n\n## 0.10\n\n- Tenth.\n\n## 0.3.0\n\n## 0.2.0-rc.1\n\n- Candidate.\n\n" +
		"## 0.2.0, 1 March\n\n- Second.\n\n### Fixes\n\n- A fix.\n\n## 0.1\n\n- First.\n"
	for version, want := range map[string]string{
		"0.10":       "- Tenth.\n",
		"0.2.0-rc.1": "- Candidate.\n",
		"0.2.0":      "- Second.\n\n### Fixes\n\n- A fix.\n",
		"0.1":        "- First.\n",
	} {
		if got, err := releaseNotes(changelog, version); err != nil || got != want {
			t.Errorf("%s: got %q, %v; want %q", version, got, err, want)
		}
	}
	for _, version := range []string{"0.3.0", "0.2", "1.0.0"} {
		if got, err := releaseNotes(changelog, version); err == nil || !strings.Contains(got, "no notes") {
			t.Errorf("%s: got %q, %v; want an error", version, got, err)
		}
	}
}

func TestChangelogHasCurrentVersion(t *testing.T) {
	changelog, err := os.ReadFile(filepath.Join(root, "CHANGELOG.md"))
	if err != nil {
		t.Fatal(err)
	}
	if output, err := releaseNotes(string(changelog), version.Current); err != nil {
		t.Errorf("%v: %s", err, output)
	}
}
