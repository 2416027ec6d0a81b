package shell

import (
	"encoding/binary"
	"encoding/hex"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/ui"
)

// passwordKey returns this browser's secret for package standin, and creates it on the first visit. Without storage, it
// lasts as long as the page.
func passwordKey(env *ui.Env) [2]uint64 {
	const name = "password-key"
	const size = 16
	secret, err := hex.DecodeString(env.Remembered(name))
	if err != nil || len(secret) != size {
		secret = make([]byte, size)
		random := js.Global().Get("crypto").Call("getRandomValues", js.Global().Get("Uint8Array").New(size))
		js.CopyBytesToGo(secret, random)
		env.Remember(name, hex.EncodeToString(secret))
	}
	return [2]uint64{binary.BigEndian.Uint64(secret), binary.BigEndian.Uint64(secret[size/2:])}
}
