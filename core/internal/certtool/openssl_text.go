package certtool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/rng"
)

// How openssl prints certificates. Keys, signatures and hashes are noise that depends on what they stand for.

// term is what openssl calls something in a configuration, and in its output.
type term struct{ name, title string }

var extensionTerms = [pki.ExtensionKinds]term{
	pki.KeyUsages:        {"keyUsage", "Key Usage"},
	pki.ExtendedUsages:   {"extendedKeyUsage", "Extended Key Usage"},
	pki.BasicConstraints: {"basicConstraints", "Basic Constraints"},
	pki.SubjectKeyID:     {"subjectKeyIdentifier", "Subject Key Identifier"},
	pki.AuthorityKeyID:   {"authorityKeyIdentifier", "Authority Key Identifier"},
	pki.AltNames:         {"subjectAltName", "Subject Alternative Name"},
}

// The terms for the bits of pki.KeyUsage and pki.Usage.
var (
	keyUsageTerms = [...]term{{"digitalSignature", "Digital Signature"}, {"nonRepudiation", "Non Repudiation"},
		{"keyEncipherment", "Key Encipherment"}, {"dataEncipherment", "Data Encipherment"},
		{"keyAgreement", "Key Agreement"}, {"keyCertSign", "Certificate Sign"}, {"cRLSign", "CRL Sign"}}
	usageTerms = [...]term{{"serverAuth", "TLS Web Server Authentication"},
		{"clientAuth", "TLS Web Client Authentication"}}
)

const (
	sha1Size   = 20
	sha256Size = 32

	keyBytesPerLine       = 15
	signatureBytesPerLine = 18
)

func noise(seed uint64, purpose string, size int) []byte {
	stream := rng.New(seed, purpose)
	b := make([]byte, size)
	for i := range b {
		b[i] = byte(stream.Uint64())
	}
	return b
}

func colonHex(b []byte) string { return strings.ReplaceAll(fmt.Sprintf("% X", b), " ", ":") }

func hexBlock(b []byte, perLine int) string {
	var lines []string
	for line := range slices.Chunk(b, perLine) {
		lines = append(lines, strings.ToLower(colonHex(line)))
	}
	return strings.Join(lines, ":\n") + "\n"
}

// section returns a heading with some lines indented below it.
func section(heading string, body ...string) string {
	var b strings.Builder
	b.WriteString(heading + "\n")
	for line := range strings.Lines(strings.Join(body, "")) {
		b.WriteString("    " + line)
	}
	return b.String()
}

func nameText(n pki.Name) string {
	var parts []string
	for _, a := range n.Attributes() {
		if strings.ContainsAny(a.Value, ",+<>;") {
			a.Value = `"` + a.Value + `"`
		}
		parts = append(parts, a.Type+" = "+escaped(a.Value))
	}
	return strings.Join(parts, ", ")
}

// escaped writes the bytes that are not printable ASCII in hexadecimal.
func escaped(text string) string {
	var b strings.Builder
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' {
			fmt.Fprintf(&b, `\%02X`, c)
		} else {
			b.WriteByte(c)
		}
	}
	return b.String()
}

func serialText(serial uint64) string {
	digits := fmt.Sprintf("%X", serial)
	return strings.Repeat("0", len(digits)%2) + digits
}

func modulus(key pki.KeyID) []byte {
	b := noise(uint64(key), "modulus", key.Algorithm().Bits()/8)
	b[0] |= 0x80
	return b
}

func modulusLine(key pki.KeyID) string {
	if !key.Algorithm().IsRSA() {
		return "Modulus=No modulus for this public key type\n"
	}
	return fmt.Sprintf("Modulus=%X\n", modulus(key))
}

func pointSize(a pki.Algorithm) int { return (a.Bits() + 7) / 8 * 2 }

func publicKeyText(key pki.KeyID) string {
	a := key.Algorithm()
	size := fmt.Sprintf("Public-Key: (%d bit)\n", a.Bits())
	if a.IsRSA() {
		return section("Public Key Algorithm: rsaEncryption", size,
			section("Modulus:", hexBlock(append([]byte{0}, modulus(key)...), keyBytesPerLine)),
			"Exponent: 65537 (0x10001)\n")
	}
	const uncompressed = 4
	point := append([]byte{uncompressed}, noise(uint64(key), "point", pointSize(a))...)
	return section("Public Key Algorithm: id-ecPublicKey", size, section("pub:", hexBlock(point, keyBytesPerLine)),
		fmt.Sprintf("ASN1 OID: %s\nNIST CURVE: P-%d\n", curves[a].name, a.Bits()))
}

func subjectText(c *pki.Certificate) string {
	return "Subject: " + nameText(c.Subject) + "\n" + section("Subject Public Key Info:", publicKeyText(c.Key))
}

func signatureText(c *pki.Certificate, signer pki.KeyID) (algorithm, value string) {
	const derOverhead = 7
	algorithm = "ecdsa-with-SHA256"
	size := pointSize(signer.Algorithm()) + derOverhead
	if signer.Algorithm().IsRSA() {
		algorithm = "sha256WithRSAEncryption"
		size = signer.Algorithm().Bits() / 8
	}
	return "Signature Algorithm: " + algorithm + "\n",
		section("Signature Value:", hexBlock(noise(rng.Name(c.PEM()), "signature", size), signatureBytesPerLine))
}

func certificateText(c *pki.Certificate) string {
	version := "Version: 1 (0x0)\n"
	extensions := ""
	if len(c.Extensions) > 0 {
		version = "Version: 3 (0x2)\n"
		extensions = section("X509v3 extensions:", extensionsText(c, c.Extensions))
	}
	algorithm, signature := signatureText(c, c.SignedBy)
	validity := section("Validity", "Not Before: ", opensslDate(c.NotBefore), "\nNot After : ", opensslDate(c.NotAfter),
		"\n")
	data := section("Data:", version, fmt.Sprintf("Serial Number: %d (%#[1]x)\n", c.Serial), algorithm,
		"Issuer: "+nameText(c.Issuer)+"\n", validity, subjectText(c), extensions)
	return section("Certificate:", data, algorithm, signature)
}

func requestText(c *pki.Certificate) string {
	attributes := section("Requested Extensions:", extensionsText(c, c.Extensions))
	if len(c.Extensions) == 0 {
		attributes = "(none)\n" + attributes
	}
	algorithm, signature := signatureText(c, c.Key)
	data := section("Data:", "Version: 1 (0x0)\n", subjectText(c), section("Attributes:", attributes))
	return section("Certificate Request:", data, algorithm, signature)
}

func extensionsText(c *pki.Certificate, list []pki.Extension) string {
	var b strings.Builder
	for _, e := range list {
		heading := "X509v3 " + extensionTerms[e.Kind].title + ": "
		if e.Critical {
			heading += "critical"
		}
		b.WriteString(section(heading, extensionValue(c, e.Kind), "\n"))
	}
	return b.String()
}

func extensionValue(c *pki.Certificate, kind pki.ExtensionKind) string {
	switch kind {
	case pki.KeyUsages:
		return titles(keyUsageTerms[:], uint8(c.KeyUsage))
	case pki.ExtendedUsages:
		return titles(usageTerms[:], uint8(c.Usages))
	case pki.BasicConstraints:
		return strings.ToUpper(fmt.Sprint("CA:", c.IsCA))
	case pki.SubjectKeyID:
		return colonHex(noise(uint64(c.Key), "identifier", sha1Size))
	case pki.AuthorityKeyID:
		return colonHex(noise(uint64(c.SignedBy), "identifier", sha1Size))
	}

	var names []string
	for _, name := range c.DNSNames {
		names = append(names, "DNS:"+name)
	}
	for _, ip := range c.IPs {
		if groups := expandIPv6(ip); groups != nil {
			ip = strings.ToUpper(strings.Join(groups, ":"))
		}
		names = append(names, "IP Address:"+ip)
	}
	return strings.Join(names, ", ")
}

func titles(terms []term, bits uint8) string {
	var list []string
	for i, t := range terms {
		if bits&(1<<i) != 0 {
			list = append(list, t.title)
		}
	}
	return strings.Join(list, ", ")
}
