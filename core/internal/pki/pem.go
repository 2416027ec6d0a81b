package pki

import (
	"bytes"
	"encoding/binary"
	"encoding/pem"
	"strings"

	"github.com/etcdscope/etcdscope/core/rng"
)

// Error is why a file could not be read.
type Error string

func (e Error) Error() string { return string(e) }

// The errors of this package. Callers word them as their programs do.
const (
	ErrMissing   Error = "no PEM block of the right type"
	ErrMalformed Error = "a damaged PEM block"
	ErrForeign   Error = "a certificate or key from outside the simulator" // to be refused by name
)

// The types of PEM blocks. Those of all private keys end in PrivateKeyBlock.
const (
	CertificateBlock = "CERTIFICATE"
	RequestBlock     = "CERTIFICATE REQUEST"
	PrivateKeyBlock  = "PRIVATE KEY"
	PublicKeyBlock   = "PUBLIC KEY"
)

// A block holds the magic, a checksum and the content. The checksum makes an edited file invalid, as a signature would.
const (
	magic        = "\x4a\x29\xae\x95\xab\x5e\x77\xef\xbe" // "Simulated+++" in base64
	checksumSize = 8
	derSequence  = 0x30 // the first byte of a real certificate or key
)

func armor(blockType string, content []byte) string {
	body := binary.BigEndian.AppendUint64([]byte(magic), rng.Name(string(content)))
	return string(pem.EncodeToMemory(&pem.Block{Type: blockType, Bytes: append(body, content...)}))
}

func unarmor(block *pem.Block) ([]byte, error) {
	body, isOurs := bytes.CutPrefix(block.Bytes, []byte(magic))
	if !isOurs && (len(block.Headers) > 0 || len(body) > 0 && body[0] == derSequence) {
		return nil, ErrForeign
	}
	if !isOurs || len(body) < checksumSize || binary.BigEndian.Uint64(body) != rng.Name(string(body[checksumSize:])) {
		return nil, ErrMalformed
	}
	return body[checksumSize:], nil
}

func blocks(text string) (list []*pem.Block) {
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		list = append(list, block)
	}
	return list
}

// BlockTypes returns the types of a file's PEM blocks, such as CERTIFICATE and RSA PRIVATE KEY.
func BlockTypes(text string) (types []string) {
	for _, block := range blocks(text) {
		types = append(types, block.Type)
	}
	return types
}

// ParseCertificates returns the certificates in a file, at least one. It skips blocks of other types.
func ParseCertificates(text string) ([]*Certificate, error) { return parseAll(text, CertificateBlock) }

func parseAll(text, blockType string) (list []*Certificate, err error) {
	for _, block := range blocks(text) {
		if block.Type != blockType {
			continue
		}
		content, err := unarmor(block)
		if err != nil {
			return nil, err
		}
		c, ok := decode(content)
		if !ok {
			return nil, ErrMalformed
		}
		list = append(list, c)
	}
	if list == nil {
		return nil, ErrMissing
	}
	return list, nil
}

// ParseKey returns the first private key in a file.
func ParseKey(text string) (KeyID, error) {
	for _, block := range blocks(text) {
		if !strings.HasSuffix(block.Type, PrivateKeyBlock) {
			continue
		}
		content, err := unarmor(block)
		if err != nil {
			return 0, err
		}
		key, size := binary.Uvarint(content)
		if size != len(content) {
			return 0, ErrMalformed
		}
		return KeyID(key), nil
	}
	return 0, ErrMissing
}

// PEM returns the certificate's file.
func (c *Certificate) PEM() string { return armor(CertificateBlock, c.encode()) }

// PEM returns the private key's file, as Go's tools write it.
func (k KeyID) PEM() string {
	if k.Algorithm().IsRSA() {
		return k.Block("RSA " + PrivateKeyBlock)
	}
	return k.Block("EC " + PrivateKeyBlock)
}

// Block returns the key in a PEM block of the given type.
func (k KeyID) Block(blockType string) string {
	return armor(blockType, binary.AppendUvarint(nil, uint64(k)))
}

// RequestPEM returns the file of a signing request.
func (c *Certificate) RequestPEM() string { return armor(RequestBlock, c.encode()) }

// ParseRequest returns the first signing request in a file.
func ParseRequest(text string) (*Certificate, error) {
	list, err := parseAll(text, RequestBlock)
	if err != nil {
		return nil, err
	}
	return list[0], nil
}

// ReplaceFirst returns a file with another certificate in place of its first. It keeps the other blocks.
func ReplaceFirst(text string, c *Certificate) string {
	var b strings.Builder
	for _, block := range blocks(text) {
		if block.Type == CertificateBlock && c != nil {
			b.WriteString(c.PEM())
			c = nil
		} else {
			b.Write(pem.EncodeToMemory(block))
		}
	}
	return b.String()
}
