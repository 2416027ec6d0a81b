package plan

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// Files that a page takes for granted, because an earlier page or the author's machine had them.

// KubeadmCertificates is the directory in which kubeadm keeps etcd's certificates.
const KubeadmCertificates = "/etc/kubernetes/pki/etcd/"

var (
	systemDirectory  = lazy.Regexp(`^/(?:etc|opt|usr|var)/`)
	programDirectory = lazy.Regexp(`^/usr/(?:local/)?s?bin\b`)
	// The prose that tells the reader to stop etcd first.
	saysStopped = lazy.Regexp(`(?i)not running|stop|offline|shut ?down|停|未运行|没有运行`)
)

func (p *Planner) assumeFiles(s *Step) {
	if p.isKubeadm() && s.Origin == Published {
		assumeCertificates(s)
	}
	if p.isReady() { // Its setup has issued those whose paths the page's text tells.
		assumeCertificates(s)
		s.Needs = slices.DeleteFunc(s.Needs, func(need Need) bool {
			return need.Kind == Certificate && literalPath().MatchString(need.Path)
		})
	}
	call := s.Syntax.First()
	words, operands := call.Bare(), call.Operands()
	last := operands.At(len(operands) - 1)
	written, _ := call.WrittenFile()
	if len(s.Syntax.Calls) > 1 && written == "" { // cat <<EOF | sudo tee FILE
		written, _ = s.Syntax.Calls[1].WrittenFile()
	}

	switch {
	case systemDirectory().MatchString(written):
		p.assumeDirectory(s, path.Dir(written))
	case isAny(words, "cd") && len(words) == 2 && last != "-":
		p.assumeDirectory(s, last)
	case words.Is("etcdctl", "snapshot", "save") && (path.IsAbs(last) || p.isReady() && path.Dir(last) != "."),
		s.Method == EditFile && path.IsAbs(last):
		p.assumeDirectory(s, path.Dir(last))
	case isAny(words, "cp", "mv") && programDirectory().MatchString(last):
		p.assumeDirectory(s, programDirectory().FindString(last))
	case isAny(words, "cat") && len(words) == 2 && len(s.Syntax.Calls) == 1 && written == "":
		p.assumeShownFile(s, last)
	case words.Is("etcdutl", "snapshot") && strings.Trim(operands.At(2), ".") != "":
		p.assumeBackup(s, operands.At(2))
	case words.Is("etcdutl") && saysStopped().MatchString(p.intro()+strings.Join(s.Command.Comments, " ")):
		s.need(StoppedServer, "")
	case isAny(words, "openssl") && words.Flag("-CA") != "" && !p.isReady() && !p.plan.page.has(makesAuthority):
		s.need(Authority, words.Flag("-CA"))
	}
}

// assumeDirectory also names the page's own directory, if that has almost the same name.
func (p *Planner) assumeDirectory(s *Step, directory string) {
	meant := misspells(path.Clean(directory), p.plan.page.directories())
	s.Needs = append(s.Needs, Need{Kind: Directory, Path: directory, Text: meant})
}

// assumeShownFile writes a file that a page introduces by printing it.
func (p *Planner) assumeShownFile(s *Step, file string) {
	text := strings.Join(s.Shown, "\n")
	isOwn := p.progress.hasMade(file) || misspells(path.Clean(file), p.progress.files) != ""
	if text != "" && !isOwn && !isExcerpt().MatchString(text) && !ShowsError(s.Shown[:1]) {
		s.Needs = append(s.Needs, Need{Kind: File, Path: file, Text: text})
	}
}

// assumeBackup takes a backup only for a page that has not tried to save one.
func (p *Planner) assumeBackup(s *Step, file string) {
	switch {
	case s.expectsError():
	case p.progress.backup == "":
		s.need(Backup, file)
	default:
		s.need(SavedBackup, file)
	}
}

func makesAuthority(words codeblock.Words) bool {
	return isAny(words, "openssl") && words.Has("-x509") || isAny(words, "cfssl") && words.Has("-initca")
}

var (
	certificateOption = lazy.Regexp(`(?i)(?:--|ETCDCTL_)(cacert|cert|key)[= ]+["']?([^\s"'<\\;]+)`)
	kubeadmFiles      = map[string]string{"cacert": "ca.crt", "cert": "server.crt", "key": "server.key"}
)

// assumeCertificates offers kubeadm's files for those of another distribution, in etcdctl's flags and variables.
func assumeCertificates(s *Step) {
	text := s.Syntax.Text
	if !strings.Contains(strings.ToLower(text), "etcdctl") {
		return
	}
	for _, at := range certificateOption().FindAllStringSubmatchIndex(text, -1) {
		option, written := strings.ToLower(text[at[2]:at[3]]), text[at[4]:at[5]]
		// A script, an inner shell or the rest of the line may set a variable or change the directory first.
		first := s.Syntax.First().Words
		isNested := s.Syntax.IsText(at[0]) || len(first) == 0 || at[0] > first[len(first)-1].End
		isUnknown := isNested && (!path.IsAbs(written) || strings.Contains(written, "$"))
		need := Need{Kind: Certificate, Path: written, Text: KubeadmCertificates + kubeadmFiles[option]}
		if !isUnknown && !meansKubeadms(written) && !slices.Contains(s.Needs, need) {
			s.Needs = append(s.Needs, need)
		}
	}
}

// meansKubeadms reports whether a path is meant to be one of kubeadm's, so that it is a mistake if there is no such
// file. kubeadm has no .pem files, but other installers put theirs in the same directories.
func meansKubeadms(file string) bool {
	directories := []string{path.Clean(KubeadmCertificates), "/etc/kubernetes/pki"}
	directory := path.Dir(file)
	isThere := slices.Contains(directories, directory) || misspells(directory, directories) != ""
	return isThere && path.Ext(file) != ".pem"
}
