package pki

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/rng"
)

// The fields of an encoded certificate. A link can hold a pasted file, so their numbers never change.
const (
	serialField = iota + 1
	keyField
	signedByField
	isCAField
	usagesField
	keyUsageField
	notBeforeField
	notAfterField
	subjectField
	issuerField
	dnsNameField
	ipField
	extensionField
)

func (c *Certificate) encode() (b []byte) {
	b = pb.AppendNumber(b, serialField, c.Serial)
	b = pb.AppendNumber(b, keyField, uint64(c.Key))
	b = pb.AppendNumber(b, signedByField, uint64(c.SignedBy))
	b = pb.AppendNumber(b, isCAField, rng.Bit(c.IsCA))
	b = pb.AppendNumber(b, usagesField, uint64(c.Usages))
	b = pb.AppendNumber(b, keyUsageField, uint64(c.KeyUsage))
	b = pb.AppendNumber(b, notBeforeField, uint64(max(c.NotBefore, 0)))
	b = pb.AppendNumber(b, notAfterField, uint64(max(c.NotAfter, 0)))
	for _, a := range c.Subject.Attributes() {
		b = pb.AppendBytes(b, subjectField, a.Type+"="+a.Value)
	}
	for _, a := range c.Issuer.Attributes() {
		b = pb.AppendBytes(b, issuerField, a.Type+"="+a.Value)
	}
	for _, name := range c.DNSNames {
		b = pb.AppendBytes(b, dnsNameField, name)
	}
	for _, ip := range c.IPs {
		b = pb.AppendBytes(b, ipField, ip)
	}
	for _, e := range c.Extensions {
		b = pb.AppendNumber(b, extensionField, uint64(e.Kind)<<1|rng.Bit(e.Critical))
	}
	return b
}

func decode(b []byte) (*Certificate, bool) {
	c := &Certificate{}
	var subject, issuer []Attribute
	for len(b) > 0 {
		f, rest, ok := pb.Next(b)
		if !ok {
			return nil, false
		}
		b = rest

		switch f.Field {
		case serialField:
			c.Serial = f.Number
		case keyField:
			c.Key = KeyID(f.Number)
		case signedByField:
			c.SignedBy = KeyID(f.Number)
		case isCAField:
			c.IsCA = f.Number != 0
		case usagesField:
			c.Usages = Usage(f.Number)
		case keyUsageField:
			c.KeyUsage = KeyUsage(f.Number)
		case notBeforeField:
			c.NotBefore = int64(min(f.Number, LastDate))
		case notAfterField:
			c.NotAfter = int64(min(f.Number, LastDate))
		case subjectField:
			subject = append(subject, decodeAttribute(f.Bytes))
		case issuerField:
			issuer = append(issuer, decodeAttribute(f.Bytes))
		case dnsNameField:
			c.DNSNames = append(c.DNSNames, string(f.Bytes))
		case ipField:
			c.IPs = append(c.IPs, string(f.Bytes))
		case extensionField:
			c.Extensions = append(c.Extensions, Extension{ExtensionKind(f.Number>>1) % ExtensionKinds, f.Number&1 != 0})
		}
	}
	c.Subject = NewName(subject)
	c.Issuer = NewName(issuer)
	return c, c.Key != 0
}

func decodeAttribute(b []byte) Attribute {
	kind, value, _ := strings.Cut(string(b), "=")
	return Attribute{kind, value}
}
