package editor

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// deed is a kind of command that a step may give for several subjects.
type deed uint8

const (
	other deed = iota
	crashes
	stops
	starts
	restarts
	pauses
	resumes
	stalls
	cuts
	mends
	writes
	deletes
)

// groupLabel names what a step's first command does to all the subjects that the step does it to. It returns "" if
// there is only one.
func groupLabel(statements []walkthrough.Line, before Before) string {
	first, _ := deedOf(statements[0].Text, before)
	var subjects []string
	for _, l := range statements {
		kind, subject := deedOf(l.Text, before)
		if kind == first && !slices.Contains(subjects, subject) {
			subjects = append(subjects, subject)
		}
	}
	if len(subjects) < 2 {
		return ""
	}

	names := strings.Join(subjects, ", ")
	switch first {
	case crashes:
		return tr.T("Crash %s", names)
	case stops:
		return tr.T("Stop %s gracefully", names)
	case starts:
		return tr.T("Start %s", names)
	case restarts:
		return tr.T("Restart %s", names)
	case pauses:
		return tr.T("Freeze %s", names)
	case resumes:
		return tr.T("Resume %s", names)
	case stalls:
		return tr.T("Stall the disks of %s", names)
	case cuts:
		return tr.T("Cut %d links", len(subjects))
	case mends:
		return tr.T("Restore %d links", len(subjects))
	case writes:
		return tr.T("Write %d keys", len(subjects))
	case deletes:
		return tr.T("Delete %d keys", len(subjects))
	}
	return ""
}

func deedOf(line string, before Before) (kind deed, subject string) {
	parsed, _ := script.Parse(line) // What it cannot read is for the shell.
	switch c := parsed.(type) {
	case script.Crash:
		if c.Clean {
			return stops, string(c.Member)
		}
		return crashes, string(c.Member)
	case script.Restart:
		if before.neverRan(c.Member) {
			return starts, string(c.Member)
		}
		return restarts, string(c.Member)
	case script.Pause:
		return pauses, string(c.Member)
	case script.Resume:
		return resumes, string(c.Member)
	case script.Disk:
		if c.State == script.DiskStall {
			return stalls, string(c.Member)
		}
	case script.Cut:
		return cuts, link(c.From, c.To)
	case script.Mend:
		return mends, link(c.From, c.To)
	case script.Call:
		switch call := c.Call.(type) {
		case api.Put:
			return writes, call.Key
		case api.DeleteRange:
			if call.End == "" {
				return deletes, call.Key
			}
		}
	}
	return other, ""
}

// link names both directions alike.
func link(a, b script.Name) string { return string(min(a, b) + " " + max(a, b)) }
