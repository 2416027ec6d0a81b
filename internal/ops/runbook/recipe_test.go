package runbook

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestEveryBlockHasAHost(t *testing.T) {
	for _, r := range Recipes {
		for i, step := range r.Steps {
			if (step.Block == "") != (step.Host == "") {
				t.Errorf("step %d of %s has the block %q and the host %q", i+1, r.ID, step.Block, step.Host)
			}
		}
	}
}

func TestWithoutKubernetes(t *testing.T) {
	kubernetes := regexp.MustCompile(`(?i:kube|control plane|API server|\bpods?\b|crictl|/registry|[^-]\bnode)|Secret`)
	reference := regexp.MustCompile(`steps? (?:\d+ to )?(\d+)`)
	for _, r := range Recipes {
		plain := r.WithoutKubernetes()
		if (plain == nil) != (r == &RenewCertificates || r == &EncryptSecrets) {
			t.Fatalf("%s became %v", r.ID, plain)
		}
		if plain == nil {
			continue
		}

		text := plain.When
		steps := plain.Steps
		if plain.Undo != nil {
			steps = append(steps, *plain.Undo)
		}
		for _, step := range steps {
			text += "\n" + step.Host + "\n" + step.Say
			if step.Block != "" {
				text += "\n" + Join(step.Block).Text
			}
		}
		if word := kubernetes.FindString(text); word != "" {
			t.Errorf("%s still says %q", r.ID, word)
		}
		for _, m := range reference.FindAllStringSubmatch(text, -1) {
			n, _ := strconv.Atoi(m[1])
			if plain.Steps[n-1].Block != PlainBlock(r.Steps[n-1].Block) {
				t.Errorf("in %s, %q now means another step", r.ID, m[0])
			}
		}
	}
}

// versions returns a recipe and the distributions' own versions of it, by name.
func versions(usual *Recipe) map[string]*Recipe {
	all := map[string]*Recipe{"kubeadm": usual}
	for _, d := range Distributions {
		if r := d.Recipe(usual); r != nil {
			all[d.Name] = r
		}
	}
	return all
}

func TestDestructive(t *testing.T) {
	for _, usual := range Recipes {
		want := slices.Contains([]*Recipe{&Replace, &Corrupt, &Survivor, &Restore}, usual)
		for name, r := range versions(usual) {
			if r.Destructive != want || want && !r.WithoutKubernetes().Destructive {
				t.Errorf("%s of %s: want Destructive to be %v", r.ID, name, want)
			}
		}
	}
}

func TestNoStepIsAnUndo(t *testing.T) {
	undoes := regexp.MustCompile(`(?i)\bundo|\brevert|\broll back|auth disable`)
	for _, usual := range Recipes {
		for name, r := range versions(usual) {
			for i, step := range r.Steps {
				text := step.Say
				if step.Block != "" {
					text += Join(step.Block).Text
				}
				if word := undoes.FindString(text); word != "" {
					t.Errorf("step %d of %s for %s says %q. Move that to Undo", i+1, r.ID, name, word)
				}
			}
		}
	}
}

// A member's own file has no checksum, so restoring it fails with "snapshot missing hash".
func TestAdviceToRestoreAMembersFileNamesTheFlag(t *testing.T) {
	for _, r := range Recipes {
		texts := []string{r.When}
		for _, step := range r.Steps {
			texts = append(texts, step.Say)
		}
		if r.Undo != nil {
			texts = append(texts, r.Undo.Say)
		}
		for _, text := range texts {
			if strings.Contains(text, "snap/db") && !strings.Contains(text, "--skip-hash-check") {
				t.Errorf("%s says: %s", r.ID, text)
			}
		}
	}
}

func TestRestoreTriesTheBackupFirst(t *testing.T) {
	restores := regexp.MustCompile(`etcdutl snapshot restore`)
	for name, r := range versions(&Restore) {
		first := slices.IndexFunc(r.Steps, func(s Step) bool {
			return s.Block != "choose-revision" && s.Block != "restore-values"
		})
		if !restores.MatchString(Join(r.Steps[first].Block).Text) {
			t.Errorf("%s begins with %s", name, r.Steps[first].Block)
		}
		if r.Steps[0].Block != "choose-revision" && !slices.Contains(r.Steps, restartClients) {
			t.Errorf("%s neither chooses a revision nor warns that it can go backward", name)
		}
	}
}

func TestRestoreAsksForTheKeysBeforeItStopsAnything(t *testing.T) {
	for _, step := range Restore.Steps {
		if strings.Contains(step.Say, "encryption keys") {
			return
		}
		if strings.HasPrefix(step.Block, "stop-") {
			t.Fatalf("%s comes first", step.Block)
		}
	}
}

func TestLessonsQualifyAFixedBump(t *testing.T) {
	lessons := os.DirFS("../../../lessons")
	names, err := fs.Glob(lessons, "*.txt")
	if err != nil || names == nil {
		t.Fatalf("found no lessons: %v", err)
	}
	for _, name := range names {
		script, _ := fs.ReadFile(lessons, name)
		prose, _ := fs.ReadFile(lessons, "en/"+name)
		text := string(script) + string(prose)
		if strings.Contains(text, "--bump-revision") && !strings.Contains(text, "backward") {
			t.Errorf("%s does not say that a fixed bump can move the revision backward", name)
		}
	}
}

func TestEveryRehearsalDescribesItsSituation(t *testing.T) {
	for _, r := range Recipes {
		rehearsal := r.Rehearsal()
		if rehearsal != nil && rehearsal.Situation == "" {
			t.Errorf("the rehearsal of %s does not say what state its cluster is in", r.ID)
		}
	}
}
