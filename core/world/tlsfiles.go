package world

import (
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The certificate files of a process: where it finds them, and which of them etcd gets when it starts.

// fileView is how a process sees its machine's files.
type fileView struct {
	machine sim.Host
	dir     string       // its working directory
	pod     *kubeadm.Pod // or else its container's volumes
	pending []files.Text // what install is going to write for it
}

func (v fileView) locate(name string) string {
	if v.pod != nil {
		onNode, _ := v.pod.Locate(name)
		return onNode
	}
	return script.AbsolutePath(v.dir, name)
}

func textAt(list []files.Text, name string) (files.Text, bool) {
	i := slices.IndexFunc(list, func(text files.Text) bool { return text.Path == name })
	if i < 0 {
		return files.Text{}, false
	}
	return list[i], true
}

func (s *state) reader(v fileView) handshake.Files {
	return func(name string) (string, error) {
		at := v.locate(name)
		if text, found := textAt(v.pending, at); found {
			return text.Content, nil
		}
		if text, found := s.files.Text(v.machine, at); found {
			return text, nil
		}
		if slices.ContainsFunc(s.files.Texts(v.machine), func(text files.Text) bool { return files.Within(text.Path, at) }) {
			return "", errors.New("read " + name + ": is a directory")
		}
		return "", errors.New("open " + name + ": no such file or directory")
	}
}

// maxCopiedFile is the size of the largest file that bringFiles copies. It is far above any certificate bundle's.
const maxCopiedFile = 64 << 10

// bringFiles copies the certificate files that a command line names to the machine where it runs, unless that has newer
// ones. A tutorial assumes that each machine has its files, and this one may not have existed until now.
func (pl *placement) bringFiles(from sim.Host) {
	view := &pl.process.files
	for _, name := range pl.process.options.TLSFiles() {
		text, found := textAt(pl.w.files.Texts(from), view.locate(name))
		there, exists := textAt(pl.w.files.Texts(pl.machine), text.Path)
		if found && len(text.Content) <= maxCopiedFile && (!exists || there.At < text.At) {
			view.pending = append(view.pending, text)
			pl.copied = true
		}
	}
}

// loadTLS reads the files for one kind of port, and returns how etcd exits if it cannot use them.
func (pl *placement) loadTLS(service hosts.Service) *launch.Exit {
	p := &pl.process
	config := p.options.TLS(service)
	p.tls[service] = config
	if config.Automatic {
		if exit := pl.selfSign(service, config); exit != nil {
			return exit
		}
	}
	return p.options.LoadTLS(service, config, pl.w.reader(p.files))
}

// selfSign makes the certificate of --auto-tls or --peer-auto-tls, unless the data directory has one already. So a
// restart does not replace one that has expired.
func (pl *placement) selfSign(service hosts.Service, config *handshake.Config) *launch.Exit {
	view, o := &pl.process.files, pl.process.options
	const mostYears = 292                                                    // that fit into a Go duration
	years, _ := strconv.ParseInt(o.Get("self-signed-cert-validity"), 10, 64) // launch.Read has checked it.
	if years == 0 {
		return &launch.Exit{Code: 1, Message: "failed to get " + path.Base(path.Dir(config.Cert)) + " self-signed certs",
			Error: "selfSignedCertValidity is invalid,it should be greater than 0"}
	}
	read := pl.w.reader(*view)
	_, noCert := read(config.Cert)
	_, noKey := read(config.Key)
	if noCert == nil && noKey == nil {
		return nil
	}

	now := pki.Unix(pl.w.now)
	template := pki.Certificate{
		Subject:   pki.Name{Organization: []string{"etcd"}},
		Key:       pki.P521.NewKey(pl.machine.String() + config.Key + pl.w.now.String()),
		IsCA:      true,
		Usages:    pki.ServerAuth,
		KeyUsage:  pki.DigitalSignature | pki.KeyEncipherment | pki.CRLSign,
		NotBefore: now,
		NotAfter:  now + min(years, mostYears)*pki.Year,
	}
	for _, host := range o.ListenHosts(service) {
		if hosts.IsIP(host) {
			template.IPs = append(template.IPs, strings.Trim(host, "[]"))
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}
	view.pending = append(view.pending,
		files.Text{Path: view.locate(config.Cert), Content: pki.Issue(template, nil).PEM(), At: pl.w.now},
		files.Text{Path: view.locate(config.Key), Content: template.Key.PEM(), At: pl.w.now})
	return nil
}
