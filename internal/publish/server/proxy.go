package server

import (
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/site"
)

// ParsePublicURL checks the address that visitors use and normalizes it the way browsers do, with a trailing slash.
func ParsePublicURL(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || u.User != nil ||
		u.RawQuery != "" || u.Fragment != "" {
		return nil, fmt.Errorf("%q is not a URL like https://example.com/ or https://example.com/etcd/", text)
	}
	defaultPort := map[string]string{"http": ":80", "https": ":443"}[u.Scheme]
	public := &url.URL{Scheme: u.Scheme, Host: strings.TrimSuffix(strings.ToLower(u.Host), defaultPort),
		Path: strings.TrimSuffix(path.Clean("/"+u.Path), "/") + "/"}
	// Requests are accepted with and without the sub-path, so it must not look like one of the server's own paths.
	for _, own := range append(site.Paths(), "/lessons/", "/metrics") {
		if strings.HasPrefix(public.Path, strings.TrimSuffix(own, "/")+"/") {
			return nil, fmt.Errorf("the server uses the path %s itself; choose another sub-path", own)
		}
	}
	return public, nil
}

// underPublicPath serves h both under the public URL's sub-path and at the root, because some proxies remove the
// sub-path and others pass it on.
func underPublicPath(public *url.URL, h http.Handler) http.Handler {
	if public == nil || public.Path == "/" {
		return h
	}
	prefix := strings.TrimSuffix(public.Path, "/")
	stripped := http.StripPrefix(prefix, h)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == prefix:
			http.Redirect(w, r, public.String(), http.StatusFound)
		case strings.HasPrefix(r.URL.Path, public.Path):
			stripped.ServeHTTP(w, r)
		default:
			h.ServeHTTP(w, r)
		}
	})
}

// ParseProxies reads a comma-separated list of IP addresses and CIDR ranges.
func ParseProxies(text string) ([]netip.Prefix, error) {
	var proxies []netip.Prefix
	for _, item := range strings.Fields(strings.ReplaceAll(text, ",", " ")) {
		prefix, err := netip.ParsePrefix(item)
		if addr, addrErr := netip.ParseAddr(item); addrErr == nil {
			prefix, err = addr.Prefix(addr.BitLen())
		}
		if err != nil {
			return nil, fmt.Errorf("%q is not an IP address or a range like 10.0.0.0/8", item)
		}
		proxies = append(proxies, prefix)
	}
	return proxies, nil
}

// clientAddress identifies the client for rate limits and logs. It reads X-Forwarded-For from the right, because
// each proxy appends the address it saw and everything further left could have been written by the client.
func clientAddress(r *http.Request, proxies []netip.Prefix) string {
	client, ok := parseAddress(r.RemoteAddr)
	if !ok {
		return r.RemoteAddr
	}
	for _, hop := range slices.Backward(strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")) {
		next, ok := parseAddress(strings.TrimSpace(hop))
		if !ok || !slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(client) }) {
			break
		}
		client = next
	}
	if client.Is6() && !client.IsLoopback() {
		return netip.PrefixFrom(client, 64).Masked().String() // One IPv6 client can use any address in its /64.
	}
	return client.String()
}

// parseAddress reads an IP address with or without a port.
func parseAddress(text string) (netip.Addr, bool) {
	if withPort, err := netip.ParseAddrPort(text); err == nil {
		text = withPort.Addr().String()
	}
	addr, err := netip.ParseAddr(text)
	return addr.Unmap().WithZone(""), err == nil
}
