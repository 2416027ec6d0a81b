package tutorial

import (
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Providing what a step takes for granted. Each is reported, because a reader's machine may not have it either.

func (s *Session) provide(r *Result) {
	for _, need := range r.Step.Needs {
		file := need.Path
		for _, replaced := range r.Replacements {
			if !strings.HasPrefix(replaced.Written, "$") { // The shell expands a variable itself.
				file = plan.ReplaceWord(file, replaced.Written, replaced.Value)
			}
		}

		switch need.Kind {
		case plan.FreePort:
			s.makeRoom(r)
		case plan.JoinedMember:
			s.provideJoinedMember(r)
		case plan.RunningMember:
			s.avoidDownMember(r)
		case plan.LeaderEndpoint:
			s.addressToLeader(r)
		case plan.StoppedServer: // runWithoutServer also has to start it again.
		default:
			if !s.exists(file) {
				s.provideFile(r, need, file)
			}
		}
	}
}

// exists reports whether there is a file. Its path may have variables.
func (s *Session) exists(file string) bool {
	if rest, isInHome := strings.CutPrefix(file, "~/"); isInHome {
		file = "$HOME/" + rest
	}
	if strings.ContainsAny(file, "\"`\\~") || strings.Contains(file, "$(") {
		return true // Looking might do more than that.
	}
	return s.succeeds(`[ -e "` + file + `" ]`)
}

func (s *Session) provideFile(r *Result, need plan.Need, file string) {
	quoted := `"` + file + `"`
	makeParent := ""
	if s.hasHosts() {
		makeParent = `mkdir -p "` + path.Dir(file) + `" && `
	}

	switch need.Kind {
	case plan.Directory:
		if need.Text != "" { // A ready cluster's shell would not mind that it is missing.
			r.remark(plan.Correction, msg.New("The page has created %s, and not %s", need.Text, file))
		} else if s.quietly("mkdir -p " + quoted) {
			r.guess(msg.New("The page assumes that this directory exists, so it was created: %s", file))
		}
	case plan.File:
		if s.quietly(makeParent + plan.WriteFile(quoted, need.Text)) {
			r.guess(msg.New("This file did not exist, so it was written as the page shows it"))
		}
	case plan.Authority:
		if s.quietly("issue-cert /tmp/unused.crt localhost --ca " + quoted) {
			r.guess(msg.New("The page assumes that this CA exists, so it was created: %s", file))
		}
	case plan.Certificate:
		r.replace(file, need.Text, plan.Guess)
	case plan.SavedBackup:
		s.useSavedBackup(r, file)
	case plan.Backup:
		if s.quietly(makeParent + s.saveCommand() + " " + quoted) {
			r.guess(msg.New("The page assumes that this backup exists, so one was taken: %s", file))
		}
	}
}

func (s *Session) saveCommand() string {
	const save = "etcdctl snapshot save"
	if !s.isKubeadm() {
		return save
	}
	const variables = "ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key "
	return strings.ReplaceAll(variables, "$P/", plan.KubeadmCertificates) + save
}

// useSavedBackup is for a page that has saved its backup under another name. A reader would have to change the command
// too, so that is a mistake.
func (s *Session) useSavedBackup(r *Result, file string) {
	saved := s.values.snapshot
	switch {
	case saved == "" || !s.exists(saved):
	case s.doubtful || strings.Contains(file, "*"): // It might have been there.
		r.replace(file, saved, plan.Guess)
	default:
		r.Text = plan.ReplaceWord(r.Text, file, saved)
		r.remark(plan.Correction, msg.New("The page has saved %s, and not %s", saved, file))
	}
}
