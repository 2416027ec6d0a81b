package launch

import (
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// TLS returns the configuration of one kind of port, which has yet to be loaded. Metrics use the clients' flags.
func (o *Options) TLS(service hosts.Service) *handshake.Config {
	prefix, side := "", "client"
	if service == hosts.Peers {
		prefix, side = "peer-", "peer"
	}
	flags := handshake.Flags{Cert: o.Get(prefix + "cert-file"), Key: o.Get(prefix + "key-file"),
		CA: o.Get(prefix + "trusted-ca-file")}
	if flags.Cert+flags.Key == "" && o.On(prefix+"auto-tls") { // etcd drops the other flags, even --client-cert-auth.
		dir := path.Join(o.DataDir(), "fixtures", side)
		return &handshake.Config{Automatic: true,
			Flags: handshake.Flags{Cert: dir + "/cert.pem", Key: dir + "/key.pem", SkipVerify: true}}
	}

	const skipFlag = "peer-skip-client-san-verification"
	skips := o.On(skipFlag) || o.On("experimental-"+skipFlag)
	return &handshake.Config{
		Flags:        flags,
		ClientCert:   o.Get(prefix + "client-cert-file"),
		ClientKey:    o.Get(prefix + "client-key-file"),
		ClientAuth:   o.On(prefix + "client-cert-auth"),
		ChecksSource: service == hosts.Metrics || service == hosts.Peers && !skips,
		AllowedCNs:   o.list(side + "-cert-allowed-cn"),
		AllowedHosts: o.list(side + "-cert-allowed-hostname"),
	}
}

func (o *Options) list(flag string) []string {
	if o.Given.Get(flag) == "" {
		return nil
	}
	return strings.Split(o.Given.Get(flag), ",")
}

func (o *Options) listensWith(service hosts.Service, scheme string) bool {
	return strings.Contains(o.Get(listenFlags[service]), scheme+"://")
}

// ListenHosts returns the hosts in the listen URLs for one kind of port, as they are written.
func (o *Options) ListenHosts(service hosts.Service) (list []string) {
	for url := range strings.SplitSeq(o.URLs(listenFlags[service]), ",") {
		list = append(list, hosts.Written(url))
	}
	return list
}

// TLSFiles returns the names of the certificate and key files that the flags give.
func (o *Options) TLSFiles() (names []string) {
	for _, flag := range o.changed(certificates) {
		if strings.HasSuffix(flag, "-file") && !slices.Contains(names, o.Get(flag)) {
			names = append(names, o.Get(flag))
		}
	}
	return names
}

// LoadTLS loads a port's configuration if etcd would, and returns how etcd exits if that fails.
func (o *Options) LoadTLS(service hosts.Service, config *handshake.Config, read handshake.Files) *Exit {
	if service != hosts.Peers && !o.listensWith(service, "https") { // The peers' files are also for dialing.
		return nil
	}
	err := config.Load(read)
	if refusal, is := errors.AsType[*unsupported.Error](err); is {
		return Refused(refusal.What, refusal.Instead)
	}
	if err == nil && service == hosts.Clients {
		err = o.checkHTTP2Ciphers()
	}
	if err == nil {
		return nil
	}

	exit := Failed(err.Error())
	if service == hosts.Clients {
		exit.Message = "listener failed"
	}
	exit.Advice = o.adviseOnMissing(read)
	return exit
}

// adviseOnMissing says how to get the certificates that the flags name and the machine lacks, if there are any.
func (o *Options) adviseOnMissing(read handshake.Files) msg.Text {
	var commands []string
	for _, config := range []*handshake.Config{o.TLS(hosts.Peers), o.TLS(hosts.Clients)} {
		if _, err := read(config.Cert); err != nil && config.Cert != "" && config.Key != "" && !config.Automatic {
			commands = append(commands, o.issueCommand(config))
		}
	}
	if commands == nil {
		return msg.Text{}
	}
	return msg.New("If your tutorial assumes that you have certificates, run: %s",
		strings.Join(slices.Compact(commands), "; "))
}

// issueCommand returns the command that writes a port's files, for every host in the member's URLs.
func (o *Options) issueCommand(config *handshake.Config) string {
	names := []string{hosts.Loopback, "localhost"}
	for url := range strings.SplitSeq(o.URLs("advertise-client-urls")+","+o.URLs("initial-advertise-peer-urls"), ",") {
		names = append(names, hosts.Written(url))
	}
	slices.Sort(names)

	command := "issue-cert " + script.Word(config.Cert) + " " + strings.Join(slices.Compact(names), " ") +
		" --key " + script.Word(config.Key)
	if config.CA != "" {
		command += " --ca " + script.Word(config.CA)
	}
	return command
}

// UnsupportedTLS refuses a flag that would change the outcome of a handshake, and is not simulated.
func (o *Options) UnsupportedTLS() *Exit {
	if names := o.changed(revocation); names != nil {
		return Refused("etcd --"+names[0], "Leave it out. Certificates can expire here, but not be revoked.")
	}
	return nil
}

// tlsNotes point out flags that protect less than they seem to, here as in the real etcd.
func (o *Options) tlsNotes() (notes []msg.Text) {
	for service := hosts.Peers; service <= hosts.Clients; service++ {
		config := o.TLS(service)
		if o.listensWith(service, "http") && (config.Cert != "" || config.ClientAuth) {
			notes = append(notes, msg.New("--%s has an http:// URL. etcd checks no certificates there", listenFlags[service]))
		}
	}
	if o.TLS(hosts.Clients).Automatic && o.On("client-cert-auth") ||
		o.TLS(hosts.Peers).Automatic && o.On("peer-client-cert-auth") {
		notes = append(notes, msg.New("With automatic TLS, etcd ignores client-cert-auth and lets anyone connect"))
	}
	return notes
}

// CheckTLS returns how etcd exits if an https listener has no certificate configured. The files are not looked at.
func (o *Options) CheckTLS(l hosts.Listener) *Exit {
	configured := func(prefix string) bool {
		return o.On(prefix+"auto-tls") || o.Get(prefix+"cert-file")+o.Get(prefix+"key-file") != ""
	}
	address := l.String()
	if l.Host == hosts.Loopback && !strings.Contains(o.Get(listenFlags[l.Serves]), address) {
		address = "localhost:" + l.Port
	}

	switch {
	case !l.TLS:
	case l.Serves == hosts.Peers && !configured("peer-"):
		return Failed("cannot listen on TLS for " + address + ": KeyFile and CertFile are not presented")
	case l.Serves == hosts.Clients && !configured(""):
		return Failed("TLS key/cert (--cert-file, --key-file) must be provided for client url https://" + address +
			" with HTTPS scheme")
	case l.Serves == hosts.Metrics && !configured(""):
		return Failed("client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url")
	}
	return nil
}
