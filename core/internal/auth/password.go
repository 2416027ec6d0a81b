package auth

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/rng"
)

// Nothing here is secret, since a run contains its passwords or their stand-ins. A hash only has to tell them apart,
// and to make a log entry as long as bcrypt's would.
const (
	maxPassword = 72 // bytes that bcrypt reads
	hashLength  = 80 // of bcrypt's result in base64
)

// These errors have no gRPC code of their own.
const (
	errNoPassword   = "auth: authentication failed, password was given for no password user"
	errLongPassword = "bcrypt: password length exceeds 72 bytes"
)

// HashPassword returns a call as it is proposed, with the hash of its new password in place of the password.
func HashPassword(c api.Auth) (_ api.Auth, err string) {
	if c.Op == api.UserAdd && !c.NoPassword || c.Op == api.UserChangePassword && c.Password != "" {
		if len(c.Password) > maxPassword {
			return c, errLongPassword
		}
		c.Secret = hash(c.Password)
	}
	c.Password = ""
	return c, ""
}

// CheckPassword checks the password with which a user logs in.
func (s *Store) CheckPassword(name, password string) string {
	i, found := s.findUser(name)
	switch {
	case !s.Enabled():
		return api.ErrAuthNotEnabled
	case found && s.users[i].NoPassword:
		return errNoPassword
	case !found || s.users[i].secret != hash(password):
		return api.ErrAuthFailed
	}
	return ""
}

// HasPassword reports whether any user has a password.
func (s *Store) HasPassword(password string) bool {
	if s == nil {
		return false
	}
	secret := hash(password)
	for i := range s.users {
		if s.users[i].secret == secret {
			return true
		}
	}
	return false
}

func hash(password string) string {
	return letters(rng.New(0, password[:min(len(password), maxPassword)]), hashLength)
}

func letters(random rng.Stream, n int) string {
	const alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	text := make([]byte, n)
	for i := range text {
		text[i] = alphabet[random.Intn(len(alphabet))]
	}
	return string(text)
}
