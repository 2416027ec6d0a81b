package gateway

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/json"
)

// Status is a gRPC error.
type Status struct {
	Code    api.Code
	Message string
}

// StatusOf returns the status of a member's error.
func StatusOf(text string) *Status { return &Status{api.CodeOf(text), text} }

// Error returns the message.
func (s *Status) Error() string { return s.Message }

// codes gives each code its number in gRPC and its HTTP status. The first is the default.
var codes = [...]struct {
	code       api.Code
	grpc, http int
}{
	{api.Unknown, 2, 500},
	{api.Canceled, 1, 499},
	{api.InvalidArgument, 3, 400},
	{api.DeadlineExceeded, 4, 504},
	{api.NotFound, 5, 404},
	{api.ResourceExhausted, 8, 429},
	{api.FailedPrecondition, 9, 400},
	{api.OutOfRange, 11, 400},
	{api.Unimplemented, 12, 501},
	{api.Unavailable, 14, 503},
	{api.DataLoss, 15, 500},
	{api.PermissionDenied, 7, 403},
	{api.Unauthenticated, 16, 401},
}

// Response returns the HTTP status and the body. On a stream, the body is the last line, and the status applies only
// if it is also the first.
func (s *Status) Response(stream bool) (status int, body string) {
	row := codes[0]
	for _, c := range codes {
		if c.code == s.Code {
			row = c
		}
	}
	body = json.Object([]string{"code", "message"}, json.Int(int64(row.grpc)), json.String(s.Message)).Compact()
	if stream {
		body = `{"error":` + body + "}\n"
	}
	return row.http, body
}
