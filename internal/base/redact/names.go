package redact

import "strings"

// withoutNamedSecrets hides the values of flags, variables and fields whose names say that they are secret, and the
// words that are credentials by their shape.
func (f *Filter) withoutNamedSecrets(line string) string {
	var out []byte
	copied := 0
	for at := 0; at < len(line); {
		if !isNameByte[line[at]] {
			at++
			continue
		}
		name := span{at, at}
		for name.end < len(line) && isNameByte[line[name.end]] {
			name.end++
		}

		secret := f.secretOf(line, name)
		at = max(name.end, secret.end)
		if secret.isEmpty() {
			continue
		}
		standIn := StandIn
		if endsWith(name.in(line), "cluster-token") || endsWith(name.in(line), "cluster_token") {
			standIn = f.clusterToken(secret.in(line))
		}
		out = append(append(out, line[copied:secret.start]...), standIn...)
		copied = secret.end
	}
	if out == nil {
		return line
	}
	return string(out) + line[copied:]
}

var isNameByte = func() (table [256]bool) {
	for b := range table {
		table[b] = isAlphanumeric(rune(b)) || b == '_' || b == '-' || b == '.'
	}
	return table
}()

func isAlphanumeric(r rune) bool {
	return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9'
}

// secretOf returns the secret that a word is or names. If there is none, the span is empty, and is placed after any
// value that has been read, because reading that again for each name in it would take quadratic time.
func (f *Filter) secretOf(line string, name span) span {
	word := name.in(line)
	if f.followsName {
		f.namesSecret = isSecretName(word)
	}
	f.followsName = word == "name"

	switch {
	case len(word) < len("-u"):
	case isCredential(word):
		return span{name.start, valueAt(line, name.start, false).end}
	case word == "value":
		// Kubernetes lists variables as names and values. etcd's gateway and its older logs have a key's value.
		isLogged := hasPrefix(line[name.end:], `:"`, `:\"`)
		isPosted := strings.Contains(line[max(0, name.start-maxRequest):name.start], "/v3/")
		if isLogged || isPosted || f.namesSecret {
			f.namesSecret = false
			return f.valueOf(line, name, flagValue)
		}
	case word == "-u", word == "--user", word == "--username", word == "ETCDCTL_USER":
		return f.valueOf(line, name, loginValue).password(line)
	case word == "add" && strings.HasSuffix(line[:name.start], " user "):
		return valueAt(line, skipSpaces(line, name.end), false).password(line)
	case word == "--from-literal":
		return f.valueOf(line, name, flagValue)
	case isSecretName(word) && !strings.HasSuffix(line[:name.start], "/"): // That would be the end of a path.
		v := f.valueOf(line, name, flagValue)
		if isHarmless(word, v.in(line)) {
			v.start = v.end
		}
		return v
	}
	return span{}
}

// maxRequest is how far after the gateway's address a request's value is looked for.
const maxRequest = 500

// isCredential recognizes a JSON Web Token, and a PEM file in base64 as kubeconfigs and Talos have them.
func isCredential(word string) bool {
	return strings.HasPrefix(word, "eyJ") && strings.Count(word, ".") >= 2 || strings.HasPrefix(word, "LS0tLS1CRUdJTi")
}

func isSecretName(name string) bool {
	if name == "" {
		return false
	}
	var endings []string
	switch name[len(name)-1] | 0x20 { // in lowercase
	case 'd':
		endings = []string{"password", "passwd", "_pwd"}
	case 'e':
		endings = []string{"passphrase"}
	case 'l':
		endings = []string{"credential"}
	case 'n':
		endings = []string{"token", "authorization"}
	case 's':
		endings = []string{"_pass", "-pass", "credentials"}
	case 't':
		endings = []string{"secret"}
	case 'y':
		return endsWith(name, "key") && isSecretKey(strings.TrimRight(name[:len(name)-len("key")], "-_"))
	}
	for _, ending := range endings {
		if endsWith(name, ending) {
			return true
		}
	}
	return false
}

// isSecretKey takes what precedes "key" in a name. Most keys here are etcd's, or the paths of files.
func isSecretKey(kind string) bool {
	for _, secret := range [...]string{"secret", "access", "api", "private", "encryption", "certificate"} {
		if endsWith(kind, secret) {
			return true
		}
	}
	return false
}

func endsWith(s, suffix string) bool {
	return len(s) >= len(suffix) && strings.EqualFold(s[len(s)-len(suffix):], suffix)
}

// isHarmless reports whether the value of a secret's name is no secret, and may be needed to understand the text.
func isHarmless(name, value string) bool {
	switch value {
	case "true", "false", "yes", "no", "null":
		return true
	}
	isTokenType := endsWith(name, "auth-token") || endsWith(name, "auth_token")
	isAddress := hasPrefix(value, "http://", "https://") // of a member with such a name
	isReference := hasPrefix(value, "${", "$(", "{{")
	return isTokenType && hasPrefix(value, "simple", "jwt") || isAddress || isReference
}

func hasPrefix(s string, prefixes ...string) bool {
	for _, prefix := range prefixes {
		if strings.HasPrefix(s, prefix) {
			return true
		}
	}
	return false
}
