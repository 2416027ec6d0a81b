package diagnose

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

func eachLine(text string, change func(string) string) (changed string) {
	var b strings.Builder
	for line := range strings.Lines(text) {
		b.WriteString(change(strings.TrimSuffix(line, "\n")) + "\n")
	}
	return b.String()
}

func prefixed(prefix string) func(string) string {
	return func(text string) string { return eachLine(text, func(line string) string { return prefix + line }) }
}

func folded(text string) string {
	return eachLine(text, func(line string) (out string) {
		for ; len(line) > 80; line = line[80:] {
			out += line[:80] + "\n"
		}
		return out + line
	})
}

func info(n int) string {
	return every(1, n, func(at float64) string { return logged(at, "info", "storing new hash") })
}

// disguises change how an input looks, but not what happened.
var disguises = map[string]func(string) string{
	"two info lines":  func(s string) string { return info(1) + s + "\n" + info(1) },
	"six times":       func(s string) string { return strings.Repeat(s+"\n", 6) },
	"each line twice": func(s string) string { return eachLine(s, func(l string) string { return l + "\n" + l }) },
	"CRI":             prefixed("2026-03-02T09:14:07.120000000Z stderr F "),
	"Compose":         prefixed("etcd-1  | "),
	"kubectl":         prefixed("[pod/etcd-cp-1/etcd] "),
	"journald":        prefixed("Mar 02 09:14:07 cp-1 etcd[812]: "),
	"a quotation":     prefixed("> "),
	"Markdown":        func(s string) string { return "```\n" + s + "\n```\n" },
	"Docker": func(s string) string {
		return eachLine(s, func(line string) string {
			quoted, _ := json.Marshal(line + "\n")
			return `{"log":` + string(quoted) + `,"stream":"stderr"}`
		})
	},
}

func TestDisguisesKeepTheCause(t *testing.T) {
	t.Parallel()
	for name, c := range pastes(t) {
		for disguise, change := range disguises {
			if r := diagnose(t, change(c.logs[0])); first(r) != c.want {
				t.Errorf("%s, as %s: got %s: %v", name, disguise, r.Verdict, ids(r))
			}
		}
		if strings.HasPrefix(c.logs[0], `{"level"`) && !strings.Contains(c.logs[0], "panic") {
			if r := diagnose(t, folded(c.logs[0])); first(r) != c.want {
				t.Errorf("%s, wrapped by a terminal: got %s: %v", name, r.Verdict, ids(r))
			}
		}
	}
}

func TestNothingTurnsAFindingIntoHealth(t *testing.T) {
	t.Parallel()
	changes := maps.Clone(disguises)
	changes["wrapped by a terminal"] = folded
	changes["many info lines"] = func(s string) string { return info(200) + s + "\n" + info(200) }
	inputs := pastes(t)
	maps.Copy(inputs, captures(t, "basic"))
	inputs["a warning on a cluster that passes its health check"] = &capture{want: "slow-disk",
		logs: []string{isHealthy + lateHeartbeat(1)}}
	for name, c := range inputs {
		for how, change := range changes {
			pasted := change(strings.Join(slices.Concat(c.logs, c.others), ""))
			if c.want != "" && diagnose(t, pasted).Verdict == NothingWrong {
				t.Errorf("%s, with %s: nothing is wrong", name, how)
			}
		}
	}
}

func TestCuttingNeverMakesAWrongCauseLikely(t *testing.T) {
	t.Parallel()
	inputs := pastes(t)
	for _, archive := range []string{"basic", "varied", "faults"} {
		for name, c := range captures(t, archive) {
			inputs[archive+"/"+name] = c
		}
	}
	for _, name := range tier.Every(6, slices.Sorted(maps.Keys(inputs))) {
		c := inputs[name]
		wrong := map[string]bool{}
		files := slices.Concat(c.logs, c.others)
		for _, text := range append(files, strings.Join(files, "")) {
			lines := slices.Collect(strings.Lines(text))
			for n := 1; n <= len(lines); n = 2*n + 1 {
				for _, part := range [][]string{lines[:n], lines[len(lines)-n:]} {
					for _, f := range diagnose(t, strings.Join(part, "")).Findings {
						// A member that has lost its data is also down. That is true, if not the whole story.
						isSymptom := slices.ContainsFunc(roots[f.Cause.Index()], func(id CauseID) bool { return Causes[id].ID == c.want })
						if id := f.Cause.ID; f.Likely && id != c.want && (id != "member-down" || !isSymptom) {
							wrong[id+" from "+f.Evidence[0].Rule.ID] = true
						}
					}
				}
			}
		}
		if len(wrong) > 0 {
			t.Errorf("%s: a part makes this likely: %v", name, slices.Sorted(maps.Keys(wrong)))
		}
	}
}

func TestEveryWarningIsExplained(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, archive := range []string{"varied", "faults"} {
		for _, c := range captures(t, archive) {
			for line := range strings.Lines(strings.Join(c.logs, "")) {
				_, message, _ := strings.Cut(line, `"msg":`)
				if kind := shape(message); containsAny(line, `"level":"warn"`, `"level":"error"`, `"level":"fatal"`) &&
					!seen[kind] {
					seen[kind] = true
					r := diagnose(t, line)
					if len(r.Findings)+len(r.Notes) == 0 && (len(r.Remarks) == 0 || r.Remarks[0].Meaning == nil) {
						t.Errorf("nothing explains %s", line)
					}
				}
			}
		}
	}
	if len(seen) < 50 {
		t.Errorf("only %d kinds of warning were tried", len(seen))
	}
}
