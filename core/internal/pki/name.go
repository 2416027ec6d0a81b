package pki

import (
	"slices"
	"strings"
)

// Attribute is one part of a distinguished name, such as CN=etcd-ca.
type Attribute struct{ Type, Value string }

// Name is the subject or issuer of a certificate.
type Name struct {
	CommonName   string
	Organization []string

	attributes []Attribute // all of them in order, if NewName made it
}

// NewName returns the name that has these attributes, in this order.
func NewName(attributes []Attribute) Name {
	n := Name{attributes: attributes}
	for _, a := range attributes {
		switch a.Type {
		case "CN":
			n.CommonName = a.Value
		case "O":
			n.Organization = append(n.Organization, a.Value)
		}
	}
	return n
}

// Attributes returns the parts of the name in the order in which a certificate stores them.
func (n Name) Attributes() (list []Attribute) {
	if n.attributes != nil {
		return n.attributes
	}
	for _, organization := range n.Organization {
		list = append(list, Attribute{"O", organization})
	}
	if n.CommonName != "" {
		list = append(list, Attribute{"CN", n.CommonName})
	}
	return list
}

// Equal reports whether two names have the same attributes in the same order.
func (n Name) Equal(other Name) bool { return slices.Equal(n.Attributes(), other.Attributes()) }

// String returns the name with its last attribute first, as in RFC 2253: CN=kubernetes-admin,O=system:masters.
func (n Name) String() string {
	var parts []string
	for _, a := range slices.Backward(n.Attributes()) {
		parts = append(parts, a.Type+"="+strings.ReplaceAll(a.Value, ",", `\,`))
	}
	return strings.Join(parts, ",")
}
