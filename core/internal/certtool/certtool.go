// Package certtool has the programs that make and show certificates: openssl, cfssl, kubeadm's certificate commands and
// the simulator's own issue-cert. test/hosts compares them with the real ones.
//
// A program is a function of its arguments and its machine. It returns the files to write, so one that is refused has
// changed nothing.
//
// Two errors differ from the real ones. openssl omits its help hint after an option without a value, and cfssl reports
// a JSON field of the wrong type later, and may name it differently.
package certtool

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// Programs lists the programs that Run knows.
const Programs = "cfssl cfssljson issue-cert kubeadm openssl"

// Machine is what a program can see. A problem is the system's error text, such as "Is a directory".
type Machine struct {
	Now          int64  // in Unix seconds
	Seed         string // for new keys
	Read         func(name string) (text, problem string)
	CannotCreate func(name string) (problem string)
	Stdin        func() (text string, given bool)

	Node       *kubeadm.Node // nil unless it is a control plane node
	ReachesAPI bool          // admin.conf gets answers from an API server
}

// Result is what a program has done. With a Refusal, the rest does not count.
type Result struct {
	Out, Err string
	Exit     int
	Files    []kubeadm.File // to write in order, with their directories; a path may be relative
	Refusal  *unsupported.Error
}

// Run runs one of the Programs.
func Run(name string, args []string, m Machine) Result {
	p := &program{machine: m}
	switch name {
	case "cfssl":
		p.cfssl(args)
	case "cfssljson":
		p.cfssljson(args)
	case "issue-cert":
		p.issueCert(args)
	case "kubeadm":
		p.kubeadm(args)
	default:
		p.openssl(args)
	}
	p.result.Out = p.out.String()
	p.result.Err = p.err.String()
	return p.result
}

// program is one run of a program. After its first failure or refusal, it prints and writes nothing, and what fails to
// load is an empty value. So a command reads as the list of its steps, with no check after each.
type program struct {
	machine  Machine
	result   Result
	out, err strings.Builder
	keys     int // how many it has made
}

const (
	noSuchFile = "No such file or directory"
	useIssue   = "To make a certificate, its key and its CA in one step, run: issue-cert --help"

	inputBytesMost = 256 << 10
)

func (p *program) stopped() bool { return p.result.Exit != 0 || p.result.Refusal != nil }

func (p *program) printf(format string, args ...any) {
	if !p.stopped() {
		fmt.Fprintf(&p.out, format, args...)
	}
}

// warnf prints a line to standard error.
func (p *program) warnf(format string, args ...any) {
	if !p.stopped() {
		fmt.Fprintf(&p.err, format+"\n", args...)
	}
}

func (p *program) failf(format string, args ...any) {
	p.warnf(format, args...)
	p.result.Exit = 1
}

func (p *program) refuse(what, instead string) {
	if !p.stopped() {
		p.result.Refusal = &unsupported.Error{What: what, Instead: instead}
	}
}

// read returns a file, which may be one that the program has just written. The name - is standard input.
func (p *program) read(name string) (text, problem string) {
	for _, file := range slices.Backward(p.result.Files) {
		if file.Path == name {
			return file.Content, ""
		}
	}

	given := true
	if name == "-" || name == "/dev/stdin" {
		text, given = p.machine.Stdin()
	} else {
		text, problem = p.machine.Read(name)
	}
	if !given {
		p.refuse("typing a file at the terminal", "Name the file, or use a pipe.")
	}
	if len(text) > inputBytesMost {
		p.refuse(fmt.Sprintf("a certificate or configuration file of more than %d KiB", inputBytesMost>>10),
			"Use a smaller one than "+name+".")
		return "", ""
	}
	return text, problem
}

func (p *program) exists(name string) bool {
	_, problem := p.read(name)
	return problem == ""
}

// write creates or replaces a file, and makes its directory if that is missing.
func (p *program) write(name, text string) {
	if problem := p.machine.CannotCreate(name); problem != "" && (problem != noSuchFile || name == "") {
		p.failf("%s", openError(name, problem))
	}
	if !p.stopped() {
		p.result.Files = append(p.result.Files, kubeadm.File{Path: name, Content: text})
	}
}

// openError words a problem as a Go program does.
func openError(name, problem string) string { return "open " + name + ": " + strings.ToLower(problem) }

// parsed reports whether parsing has succeeded. It refuses a real certificate or key.
func (p *program) parsed(err error) bool {
	if errors.Is(err, pki.ErrForeign) {
		p.refuse(err.Error(), useIssue)
	}
	return err == nil
}

// parseCertificate returns the first certificate in a text, or else an empty one.
func (p *program) parseCertificate(text string) (*pki.Certificate, bool) {
	list, err := pki.ParseCertificates(text)
	if !p.parsed(err) {
		return &pki.Certificate{}, false
	}
	return list[0], true
}

func (p *program) parseKey(text string) (pki.KeyID, bool) {
	key, err := pki.ParseKey(text)
	return key, p.parsed(err)
}

func (p *program) newKey(algorithm pki.Algorithm) pki.KeyID {
	p.keys++
	return algorithm.NewKey(p.machine.Seed + strconv.Itoa(p.keys))
}

// algorithm returns the algorithm of a name such as rsa-2048, ecdsa-256, P-256 or prime256v1.
func (p *program) algorithm(name string) pki.Algorithm {
	for a := range pki.Algorithms {
		if name == algorithmName(a) || !a.IsRSA() && (name == curves[a].name || name == fmt.Sprint("P-", a.Bits())) {
			return a
		}
	}
	p.refuse("a key of the type "+strconv.Quote(name),
		"Use RSA with 2048, 3072 or 4096 bits, or the curve P-256, P-384 or P-521.")
	return pki.RSA2048
}

func algorithmName(a pki.Algorithm) string {
	if a.IsRSA() {
		return fmt.Sprint("rsa-", a.Bits())
	}
	return fmt.Sprint("ecdsa-", a.Bits())
}
