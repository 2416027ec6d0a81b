package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Commands that succeed here, although a reader should know that something is wrong.

// noteDroppedVariables points out that sudo starts with a clean environment, because the shell's does not.
func (s *Session) noteDroppedVariables(r *Result) {
	words := firstWords(r.Text)
	if !words.Has("sudo") || words.Has("-E") || words.Program() != "etcdctl" {
		return
	}
	vars := s.world().Console().Vars(reader())
	for _, setting := range []string{"endpoints", "cacert", "cert", "key", "user"} {
		name := "ETCDCTL_" + strings.ToUpper(setting)
		if _, isSet := vars.Get(name); isSet && !strings.Contains(r.Text, name) && words.Flag("--"+setting) == "" {
			r.Mistakes = append(r.Mistakes, msg.New("A real sudo would drop $%s, unless it is given -E", name))
			return
		}
	}
}

// promisesError is stricter than predictsError, which only has to excuse a failure.
var promisesError = lazy.Regexp(`(?i)^[#\s]*(?:(?:this|it) +)?` +
	`(?:fails|(?:should|must|will) +(?:fail|be +denied))[.:!\s]*$`)

// requireFailure fails a request that has succeeded although its comment says that it must not.
func (r *Result) requireFailure() {
	words := firstWords(r.Text)
	isRequest := needsCluster(words) || callsAPI(words)
	if isRequest && r.state == Ran && r.Exit == 0 && words.Program() != "curl" &&
		slices.ContainsFunc(r.Command.Comments, promisesError().MatchString) {
		r.end(Failed, msg.New("It succeeded, although the page says that it fails"))
	}
}
