//go:build runbook && linux

package runbook

import (
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// spareAddress is where cp-3 moves.
const spareAddress = "10.0.0.23"

// changeAddressScenario moves cp-3, repeats that, moves it back, and moves it again.
func changeAddressScenario(o *operator) {
	address := spareAddress
	if o.round == interrupted {
		address = cp3.address()
	}
	flags := strings.Fields(strings.ReplaceAll(strings.Join(memberFlags(cp3), " "), cp3.address(), address))
	flags = append(flags, "--peer-cert-file="+pki+"peer.crt", "--peer-key-file="+pki+"peer.key")
	before := o.status(cp3).Header

	o.follow(&runbook.ChangeAddress, func(p *progress) {
		p.extendCertificates()
		p.paste("address-values", "", cp1)
		o.variables[cp1] = strings.ReplaceAll(o.variables[cp1], spareAddress, address)
		o.expect(cp1, "MEMBER=cp-4\n"+runbook.Join("update-address").Text, false, "no member is named cp-4")
		p.paste("update-address", "updated in cluster", cp1)
		if o.round == firstTime {
			impatient := strings.NewReplacer("seq 60", "seq 1", "sleep 5", "").Replace(runbook.Join("check-address").Text)
			o.expect(cp1, impatient, false, "not back")
		}
		p.stopEtcd(cp3)
		if o.round == firstTime { // Moving a second member now would cost the quorum.
			o.expect(cp1, "MEMBER=cp-2\n"+runbook.Join("update-address").Text, false, "unhealthy cluster\n$")
		}
		o.expect(cp3, "ip address flush dev eth0 && ip address add "+address+"/24 dev eth0", true, "")
		p.startEtcd(flags, cp3)
		p.paste("check-address", "cp-3 . https://"+address+":2380 . https://"+address+":2379", cp1)
		p.byHand("", nothing)
	})

	o.expect(cp3, "etcdctl get /config/image", true, o.newImage())
	if after := o.status(cp3).Header; after.MemberID != before.MemberID || after.ClusterID != before.ClusterID {
		o.Errorf("the member was %+v, and is %+v", before, after)
	}
}

// extendCertificates takes the steps that add the spare address to cp-3's certificates.
func (p *progress) extendCertificates() {
	p.Helper()
	extend := runbook.Join("extend-certificates").Text
	p.paste("certificate-values", "", cp3)
	switch p.round {
	case firstTime:
		p.check(cp3, "plain/certificate-values", "^$")
		p.expect(cp3, "cd $PKI && cp server.crt peer.crt && cp server.key peer.key", true, "")

		const digest = "sha256sum $PKI/*.crt"
		before := p.expect(cp3, digest, true, "")
		p.expect(cp3, "SAN=IP:typo\n"+extend, false, "typo")
		p.expect(cp3, digest, true, regexp.QuoteMeta(before))
	case interrupted: // The address is there by now, so a name gives the block something to change.
		p.variables[cp3] += "SAN=DNS:cp-3\n"
	}
	p.paste("extend-certificates", "(?s)(10.0.0.13, IP Address:"+spareAddress+"(, DNS:cp-3)?\n.*){2}", cp3)
}
