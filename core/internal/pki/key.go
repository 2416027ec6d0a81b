package pki

import "github.com/etcdscope/etcdscope/core/rng"

// KeyID stands for a key pair. Its lowest bits are its Algorithm.
type KeyID uint64

// Algorithm is the type and size of a key. It changes only what tools print.
type Algorithm uint8

// The algorithms.
const (
	RSA2048 Algorithm = iota
	RSA3072
	RSA4096
	P256
	P384
	P521
	Algorithms // how many there are

	algorithmMask = 7
)

// IsRSA reports whether the algorithm is RSA, as opposed to ECDSA.
func (a Algorithm) IsRSA() bool { return a <= RSA4096 }

// Bits returns the size of a key.
func (a Algorithm) Bits() int { return [...]int{2048, 3072, 4096, 256, 384, 521}[a] }

// NewKey returns an RSA key. The same seed gives the same key.
func NewKey(seed string) KeyID { return RSA2048.NewKey(seed) }

// NewKey returns a key for the algorithm.
func (a Algorithm) NewKey(seed string) KeyID {
	return KeyID(rng.Mix(1, rng.Name(seed))&^algorithmMask) | KeyID(a)
}

// Algorithm returns the type and size of the key.
func (k KeyID) Algorithm() Algorithm { return Algorithm(k&algorithmMask) % Algorithms }
