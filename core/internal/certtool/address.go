package certtool

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/pki"
)

const ipv6Groups = 8

// expandIPv6 returns all groups of an IPv6 address without leading zeros, or nil if it is not one.
func expandIPv6(address string) []string {
	split := func(part string) []string { return strings.FieldsFunc(part, func(r rune) bool { return r == ':' }) }
	before, after, shortened := strings.Cut(address, "::")
	groups := split(before)
	for shortened && len(groups)+len(split(after)) < ipv6Groups {
		groups = append(groups, "0")
	}
	groups = append(groups, split(after)...)

	for i, group := range groups {
		n, err := strconv.ParseUint(group, 16, 16)
		if err != nil || len(groups) != ipv6Groups {
			return nil
		}
		groups[i] = strconv.FormatUint(n, 16)
	}
	return groups
}

// canonicalIP returns an address as Go prints it, or "" if it is not an IP address.
func canonicalIP(address string) string {
	if hosts.IsIP(address) && !strings.Contains(address, ":") {
		return address
	}
	full := strings.Join(expandIPv6(address), ":")
	for zeros := ipv6Groups; zeros > 1; zeros-- {
		if before, after, found := strings.Cut(":"+full+":", strings.Repeat(":0", zeros)+":"); found {
			return strings.TrimPrefix(before, ":") + "::" + strings.TrimSuffix(after, ":")
		}
	}
	return full
}

// addHosts makes a certificate valid for some names and addresses.
func addHosts(c *pki.Certificate, list []string) {
	for _, host := range list {
		if ip := canonicalIP(host); ip != "" {
			c.IPs = append(c.IPs, ip)
		} else {
			c.DNSNames = append(c.DNSNames, host)
		}
	}
}

// matchesName is openssl's check of a host name. Unlike Go, it falls back on the common name.
func matchesName(c *pki.Certificate, host string) bool {
	names := c.DNSNames
	if names == nil {
		names = []string{c.Subject.CommonName}
	}
	_, domain, _ := strings.Cut(host, ".")
	return slices.ContainsFunc(names, func(name string) bool {
		return strings.EqualFold(name, host) || strings.Contains(domain, ".") && strings.EqualFold(name, "*."+domain)
	})
}

func matchesIP(c *pki.Certificate, address string) bool {
	return slices.Contains(c.IPs, canonicalIP(address))
}
