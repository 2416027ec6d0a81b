package tutorial

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Files that a page takes for granted, because an earlier page or the author's machine had them.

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

var writtenFile = lazy.Regexp(`^(?:sudo +)?(?:cat|echo|tee)\b[^\n]*?(?:> *|tee +(?:-a +)?)` +
	`(/(?:etc|opt|usr|var)/[\w./-]+)`)

var programDirectory = lazy.Regexp(`^/usr/(?:local/)?s?bin\b`)

// provideFiles creates what a command needs and does not find, and says so.
func (s *Session) provideFiles(r *Result) {
	if r.block.Block < 0 {
		return
	}
	words := firstWords(r.Text).Bare()
	if m := writtenFile().FindStringSubmatch(r.Text); m != nil {
		s.provideDirectory(r, path.Dir(m[1]))
	}
	switch program := words.Program(); {
	case program == "cd" && len(words) == 2 && words.At(1) != "-":
		s.provideDirectory(r, words.At(1))
	case program == "etcdctl" && words.Has("save") && path.IsAbs(snapshotFile(words)) && s.hasHosts():
		s.provideDirectory(r, path.Dir(snapshotFile(words)))
	case program == "cp" || program == "mv":
		if directory := programDirectory().FindString(words.At(len(words) - 1)); directory != "" {
			s.provideDirectory(r, directory)
		}
	case codeblock.OpensEditor(r.Text) && path.IsAbs(words.At(1)):
		s.provideDirectory(r, path.Dir(words.At(1)))
	case program == "cat" && len(words) == 2 && !strings.ContainsAny(r.Text, "<>|"):
		s.provideShownFile(r, words.At(1))
	case program == "etcdutl" && words.Has("snapshot"):
		s.provideSnapshot(r, snapshotFile(words))
	case program == "openssl" && words.Flag("-CA") != "" && s.hasHosts() && !s.exists(words.Flag("-CA")):
		if s.quietly("issue-cert /tmp/unused.crt localhost --ca "+quote(words.Flag("-CA"))) == 0 {
			r.note(msg.New("The page assumes that this CA exists, so it was created: %s", words.Flag("-CA")))
		}
	}
}

func (s *Session) provideDirectory(r *Result, directory string) {
	if !s.exists(directory) && s.quietly(`mkdir -p "`+directory+`"`) == 0 {
		r.note(msg.New("The page assumes that this directory exists, so it was created: %s", directory))
	}
}

// provideShownFile writes a file that a page introduces by printing it.
func (s *Session) provideShownFile(r *Result, file string) {
	text := strings.Join(r.Command.Output, "\n")
	if text == "" || isExcerpt().MatchString(text) || showsError().MatchString(r.Command.Output[0]) || s.exists(file) {
		return
	}
	if s.hasHosts() {
		s.quietly(`mkdir -p "` + path.Dir(file) + `"`)
	}
	if s.quietly(writeFile(`"`+file+`"`, text)) == 0 {
		r.note(msg.New("This file did not exist, so it was written as the page shows it"))
	}
}

// writeFile returns a command that writes a text as it is.
func writeFile(file, text string) string {
	return "cat > " + file + " <<'END_OF_FILE'\n" + strings.TrimSuffix(text, "\n") + "\nEND_OF_FILE"
}

// snapshotFile returns the operand of a snapshot command, or "".
func snapshotFile(words codeblock.Words) string {
	switches := []string{"--skip-hash-check", "--mark-compacted", "--debug", "--insecure-skip-tls-verify"}
	verb := words.Index("save", "restore", "status")
	for i := verb + 1; verb > 0 && i < len(words); i++ {
		previous := words.At(i - 1)
		isValue := strings.HasPrefix(previous, "-") && !strings.Contains(previous, "=") &&
			!slices.Contains(switches, previous)
		if !isValue && !strings.HasPrefix(words.At(i), "-") {
			return words.At(i)
		}
	}
	return ""
}

// provideSnapshot takes a backup for a page that restores one without having saved any. If it has saved one under
// another name, a reader would have to change the command too, so that is a mistake.
func (s *Session) provideSnapshot(r *Result, file string) {
	if file == "" || strings.Trim(file, ".") == "" || s.exists(file) {
		return
	}
	if saved := s.values.snapshot; saved != "" && s.exists(saved) {
		r.Text = replaceWord(r.Text, file, saved)
		if s.doubtful || strings.Contains(file, "*") { // It might have been there.
			r.Replacements = append(r.Replacements, Replacement{file, saved})
		} else {
			r.Mistakes = append(r.Mistakes, msg.New("The page has saved %s, and not %s", saved, file))
		}
		return
	}

	save := "etcdctl snapshot save"
	if s.isKubeadm() {
		save = "ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key " + save
		save = strings.ReplaceAll(save, "$P/", kubeadmCertificates)
	}
	if s.hasHosts() {
		s.quietly(`mkdir -p "` + path.Dir(file) + `"`)
	}
	if s.quietly(save+` "`+file+`"`) == 0 {
		r.note(msg.New("The page assumes that this backup exists, so one was taken: %s", file))
	}
}
