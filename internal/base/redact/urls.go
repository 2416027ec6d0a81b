package redact

import "strings"

// withoutURLSecrets drops the user and the password from each URL, so that what remains still works as an address. It
// also hides the token of a discovery URL.
func withoutURLSecrets(line string) string {
	const discovery = "discovery.etcd.io/"
	if !strings.Contains(line, "@") && !strings.Contains(line, discovery) {
		return line
	}

	parts := strings.Split(line, "://")
	for i := 1; i < len(parts); i++ {
		parts[i] = withoutLogin(parts[i])
		if path, is := strings.CutPrefix(parts[i], discovery); is && !strings.HasPrefix(path, "new") {
			parts[i] = discovery + StandIn + path[valueAt(path, 0, false).end:]
		}
	}
	return strings.Join(parts, "://")
}

// withoutLogin takes what follows a scheme. People do not always escape an @ or a slash in a password.
func withoutLogin(rest string) string {
	url := rest[:valueAt(rest, 0, false).end]
	at := strings.LastIndexByte(url, '@')
	if at < 0 {
		return rest
	}

	host, _, hasPath := strings.Cut(url[:at], "/")
	port := host[strings.LastIndexByte(host, ':')+1:]
	isHost := !strings.Contains(host, ":") || strings.Trim(port, "0123456789") == ""
	if hasPath && isHost { // The @ is in the path, as in an image's digest.
		at = strings.LastIndexByte(host, '@')
	}
	return rest[at+1:]
}
