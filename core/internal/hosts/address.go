package hosts

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Loopback is the address that localhost resolves to.
const Loopback = "127.0.0.1"

// Address is the host and port of a URL or an endpoint.
type Address struct {
	Host, Port string
	TLS        bool // the scheme is https
}

// Parse reads a URL, or a host with or without a port.
func Parse(text string) Address {
	a := Address{TLS: strings.HasPrefix(text, "https://")}
	_, rest, isURL := strings.Cut(text, "://")
	if isURL {
		text = rest
	}
	text, _, _ = strings.Cut(text, "/")

	a.Host = text
	host, port, hasColon := strings.CutLast(text, ":")
	if hasColon && !strings.Contains(port, "]") { // An IPv6 address has colons of its own.
		a.Host = host
		a.Port = port
	}
	if !isURL && !strings.Contains(a.Host, ":") { // Only a URL reserves brackets for IPv6.
		a.Host = strings.Trim(a.Host, "[]")
	}
	if a.Host == "localhost" {
		a.Host = Loopback
	}
	return a
}

// Written returns the host of a URL or an endpoint as a certificate has to list it, so localhost stays a name.
func Written(text string) string {
	host := Parse(text).Host
	if host == "" || host == Loopback && !strings.Contains(text, Loopback) {
		return "localhost"
	}
	return host
}

// ParseList reads URLs that are separated by commas.
func ParseList(urls string) (list []Address) {
	for url := range strings.SplitSeq(urls, ",") {
		if url != "" {
			list = append(list, Parse(strings.TrimSpace(url)))
		}
	}
	return list
}

func (a Address) String() string { return a.Host + ":" + a.Port }

// IsWildcard reports whether a listener at the address accepts connections on every interface.
func (a Address) IsWildcard() bool { return a.Host == "0.0.0.0" || a.Host == "[::]" || a.Host == "" }

// IsLocal reports whether the address means whichever machine uses it.
func (a Address) IsLocal() bool {
	return a.IsWildcard() || a.Host == "[::1]" || strings.HasPrefix(a.Host, "127.")
}

// IsIP reports whether a host is an IP address rather than a name.
func IsIP(host string) bool {
	if strings.HasPrefix(host, "[") {
		return strings.Contains(host, ":") && strings.Trim(host, "[]:.0123456789abcdefABCDEF") == ""
	}
	parts := strings.Split(host, ".")
	return len(parts) == 4 && !slices.ContainsFunc(parts, func(part string) bool {
		n, err := strconv.ParseUint(part, 10, 8)
		return err != nil || strconv.FormatUint(n, 10) != part
	})
}

// CheckURLs checks addresses and puts them in order (pkg/types/urls.go, NewURLs).
func CheckURLs(list []string) (sorted []string, wrong string) {
	for _, url := range list {
		url = strings.TrimSpace(url)
		scheme, rest, ok := strings.Cut(url, "://")
		host, path, slash := strings.Cut(rest, "/")
		switch {
		case noScheme(url):
			return nil, "parse " + strconv.Quote(url) + ": first path segment in URL cannot contain colon"
		case !ok || (scheme != "http" && scheme != "https"):
			return nil, "URL scheme must be http, https, unix, or unixs: " + url
		case strings.Trim(Parse(url).Port, "0123456789") != "":
			return nil, "parse " + strconv.Quote(url) + ": invalid port " + strconv.Quote(":"+Parse(url).Port) + " after host"
		case !strings.Contains(host, ":"):
			return nil, `URL address does not have the form "host:port": ` + url
		case slash || path != "":
			return nil, "URL must not contain a path: " + url
		}
		sorted = append(sorted, url)
	}
	order.Ascending(sorted)
	return sorted, ""
}

// noScheme reports whether an address begins as no scheme can, with a digit, and has a colon before any slash: net/url
// does not read it.
func noScheme(url string) bool {
	first, _, _ := strings.Cut(url, "/")
	return first != "" && first[0] >= '0' && first[0] <= '9' && strings.Contains(first, ":")
}
