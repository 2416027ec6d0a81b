package client

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/handshake"
)

// rejection is why an operation never got a connection: its channel's handshakes failed.
type rejection struct{ endpoint, text string }

// Rejection returns the first endpoint and gRPC's error, if the operation timed out because TLS handshakes failed.
func (o *Operation) Rejection() (endpoint, text string) {
	if o.rejection == nil {
		return "", ""
	}
	return o.rejection.endpoint, o.rejection.text
}

// noteFailure remembers why the channel's latest attempt has failed, if that was in the handshake.
func (h *channel) noteFailure(why string) {
	h.rejection = nil
	if strings.HasPrefix(why, handshake.GRPCError) {
		h.rejection = &rejection{endpoint: h.given[0].Name, text: why}
	}
}

// FirstEndpointOf returns the first of the endpoints that a connection's process was given, or "".
func (b *balancer) FirstEndpointOf(id uint64) string {
	if h, _ := b.conn(id); h != nil {
		return h.given[0].Name
	}
	return ""
}

// DialError returns the Text of an Unreachable event as gRPC words it.
func DialError(why, address string) string {
	dialing := "transport: Error while dialing: dial tcp " + address
	switch why {
	case refused:
		return handshake.GRPCError + strconv.Quote(dialing+": connect: connection refused")
	case silent:
		return handshake.GRPCError + strconv.Quote("transport: authentication handshake failed: context deadline exceeded")
	}
	return why
}
