package curltest

import (
	"regexp"
	"strconv"
	"strings"
)

// Tokens are the auth tokens that one member has issued, in order. Their text is random, so an Exchange has a TokenName
// in place of each.
type Tokens []string

// TokenTTL is in seconds. No token may expire, because a real member has another clock.
const TokenTTL = 86400

// TokenName returns the name of a member's nth token, counted from 1.
func TokenName(n int) string { return "<token" + strconv.Itoa(n) + ">" }

var issuedToken = regexp.MustCompile(`"token":"([a-zA-Z]{16}\.[0-9]+)"`)

// Learn keeps the token in a response, if it has one, and returns the response with the token's name.
func (t *Tokens) Learn(response string) string {
	match := issuedToken.FindStringSubmatch(response)
	if match == nil {
		return response
	}
	*t = append(*t, match[1])
	return strings.Replace(response, match[1], TokenName(len(*t)), 1)
}

// Expand replaces the name of a token in a header with its text.
func (t *Tokens) Expand(header string) string {
	for i, text := range *t {
		header = strings.Replace(header, TokenName(i+1), text, 1)
	}
	return header
}
