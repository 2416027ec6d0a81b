package unsupported

import "github.com/etcdscope/etcdscope/internal/msg"

// Credentials is the note for a command that uses TLS or a certificate.
func Credentials() msg.Text { return msg.New("Certificates are not checked") }
