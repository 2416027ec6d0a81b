package pki

import (
	"errors"
	"reflect"
	"strings"
	"testing"
)

func authority(seed string) *Certificate {
	return Issue(Certificate{Subject: Name{CommonName: "etcd-ca"}, Key: NewKey(seed), IsCA: true, NotAfter: Year}, nil)
}

func server(ca *Certificate) *Certificate {
	subject := NewName([]Attribute{{"O", "system:masters"}, {"CN", "cp-1"}})
	return Issue(Certificate{Subject: subject, Key: P256.NewKey("cp-1"), DNSNames: []string{"cp-1", "localhost"},
		IPs: []string{"10.0.0.1"}, Usages: ServerAuth | ClientAuth, NotBefore: Day, NotAfter: Year}, ca)
}

func TestFilesReadBackAsWritten(t *testing.T) {
	ca := authority("ca")
	want := server(ca)
	file := want.Key.PEM() + want.PEM() + ca.PEM()

	got, err := ParseCertificates(file)
	if err != nil || len(got) != 2 {
		t.Fatalf("got %d certificates and %v, want 2", len(got), err)
	}
	if !got[0].IssuedBy(got[1]) || !got[1].IsCA {
		t.Errorf("%v is no longer issued by the CA %v", got[0].Subject, got[1].Subject)
	}
	got[0].Issuer = want.Issuer // The same name, held in another way.
	if !reflect.DeepEqual(got[0], want) {
		t.Errorf("got %+v, want %+v", got[0], want)
	}

	if key, err := ParseKey(file); key != want.Key || err != nil || key.Algorithm().Bits() != 256 {
		t.Errorf("got key %v and %v, want %v", key, err, want.Key)
	}
	if types := strings.Join(BlockTypes(file+ca.Key.PEM()), ","); types !=
		"EC PRIVATE KEY,CERTIFICATE,CERTIFICATE,RSA PRIVATE KEY" {
		t.Errorf("the blocks are %s", types)
	}
}

func TestBadFilesAreToldApart(t *testing.T) {
	good := authority("ca")
	lines := strings.Split(good.PEM(), "\n")
	lines[2] = "AAAA" + lines[2][4:]
	for _, c := range []struct {
		name, file string
		want       Error
	}{
		{"empty", "", ErrMissing},
		{"a key", good.Key.PEM(), ErrMissing},
		{"a signing request", good.RequestPEM(), ErrMissing},
		{"edited", strings.Join(lines, "\n"), ErrMalformed},
		{"real", "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n", ErrForeign},
	} {
		if _, err := ParseCertificates(c.file); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, err, c.want)
		}
	}
}

func TestAnIssuerNeedsBothTheNameAndTheKey(t *testing.T) {
	ca := authority("ca")
	renamed := *ca
	renamed.Subject = Name{CommonName: "kubernetes"}
	c := server(ca)
	if !c.IssuedBy(ca) || c.IssuedBy(authority("another cluster")) || c.IssuedBy(&renamed) {
		t.Error("only the CA that signed it, under the same name, has issued the certificate")
	}
}

func TestWhoCanSign(t *testing.T) {
	ca := authority("ca")
	withoutUsage := *ca
	withoutUsage.KeyUsage = DigitalSignature
	if !ca.CanSign() || server(ca).CanSign() || withoutUsage.CanSign() {
		t.Error("a certificate with extensions can sign only if it is a CA whose key usage allows that")
	}
	if version1 := (Certificate{Key: 1}); !version1.CanSign() {
		t.Error("a version 1 certificate can sign")
	}
}

func TestUsages(t *testing.T) {
	if !Usage(0).Allows(ClientAuth) || !ServerAuth.Allows(ServerAuth) || ServerAuth.Allows(ClientAuth) {
		t.Error("a certificate may be used for what it lists, or for anything if it lists nothing")
	}
}

func TestANameIsWrittenLastAttributeFirst(t *testing.T) {
	name := Name{CommonName: "admin", Organization: []string{"Example, Inc."}}
	if got, want := name.String(), `CN=admin,O=Example\, Inc.`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestReplaceFirstKeepsTheOtherBlocks(t *testing.T) {
	ca := authority("ca")
	old, renewed := server(ca), server(authority("new"))
	got := ReplaceFirst(old.Key.PEM()+old.PEM()+ca.PEM(), renewed)
	if want := old.Key.PEM() + renewed.PEM() + ca.PEM(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
