package shell

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/certtool"
	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

const keySeedBytes = 16

func isCertificateTool(name string) bool {
	return slices.Contains(strings.Fields(certtool.Programs), name)
}

// certificateTool runs a program of core/internal/certtool, and writes the files that it returns.
func (c *carrier) certificateTool(name string, args []string, s streams) (ended bool) {
	if !c.hasMachines() && name != "issue-cert" { // Clients need their files in any run.
		c.refuse(&unsupported.Error{What: name + " in a run without the hosts setting",
			Instead: "Certificates are checked only in a run that starts with config hosts=empty or config hosts=kubeadm."})
		return true
	}
	if s.in.open {
		return false
	}
	machine, ended := c.toolMachine(s.in)
	if !ended {
		return false
	}

	result := certtool.Run(name, args, machine)
	if result.Refusal != nil {
		c.refuse(result.Refusal)
		return true
	}
	for _, file := range result.Files {
		full := c.absolute(file.Path)
		if machine.CannotCreate(file.Path) != "" && !c.request(probe.Question{Topic: probe.Make, Path: path.Dir(full)}) {
			return false
		}
		ended := c.request(probe.Question{Topic: probe.Write, Path: full, Text: file.Content})
		if !ended || c.abandoned != 0 {
			return ended
		}
	}
	if showsExpiry(result.Out) {
		c.noteSimulatedDate()
	}
	s.out.WriteString(c.bounded(result.Out))
	s.err.WriteString(c.bounded(result.Err))
	c.status = result.Exit
	return true
}

// showsExpiry reports whether the output of openssl or kubeadm has an expiry date, which may be past in the real world.
func showsExpiry(output string) bool {
	return slices.ContainsFunc([]string{"notAfter=", "Not After", "RESIDUAL TIME"},
		func(label string) bool { return strings.Contains(output, label) })
}

func (c *carrier) toolMachine(in input) (m certtool.Machine, ended bool) {
	login := c.ask(probe.Question{Topic: probe.AdminLogin})
	if login == nil {
		return m, false
	}
	seed := c.ask(probe.Question{Topic: probe.Random, Size: keySeedBytes})
	if seed == nil {
		return m, false
	}
	h, ended := c.files(probe.Question{Path: "/"})

	m = certtool.Machine{Now: pki.Unix(login.Now), Seed: seed.Random, Node: login.Admin.Node,
		ReachesAPI: login.Admin.Works}
	m.Stdin = func() (string, bool) { return in.take(), in.given }
	m.CannotCreate = func(name string) string { return h.cannotCreate(name, c.absolute(name)) }
	m.Read = func(name string) (text, problem string) {
		switch file := h.file(c.absolute(name)); {
		case file != nil:
			return file.Text, ""
		case name == null:
			return "", ""
		case name != "" && h.isDirectory(c.absolute(name)):
			return "", isADirectory
		}
		return "", noSuchFile
	}
	return m, ended
}
