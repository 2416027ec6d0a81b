package strip

import (
	"crypto/sha256"
	"embed"
	"fmt"
)

//go:embed *.go
var sources embed.FS

// Fingerprint identifies the code that this package was compiled from, so that a cache of its results is never stale.
func Fingerprint() string {
	hash := sha256.New()
	files, _ := sources.ReadDir(".") // Reading embedded files cannot fail.
	for _, file := range files {
		content, _ := sources.ReadFile(file.Name())
		hash.Write(content)
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}
