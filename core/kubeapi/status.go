package kubeapi

import (
	"github.com/etcdscope/etcdscope/core/json"
)

// Reason is the machine-readable part of a Status (apimachinery pkg/apis/meta/v1/types.go).
type Reason string

// The reasons that this API server gives.
const (
	Unknown               Reason = ""
	BadRequest            Reason = "BadRequest"
	Forbidden             Reason = "Forbidden"
	NotFound              Reason = "NotFound"
	AlreadyExists         Reason = "AlreadyExists"
	Conflict              Reason = "Conflict"
	Expired               Reason = "Expired"
	Invalid               Reason = "Invalid"
	RequestEntityTooLarge Reason = "RequestEntityTooLarge"
	TooManyRequests       Reason = "TooManyRequests"
	Timeout               Reason = "Timeout"
	InternalError         Reason = "InternalError"
	StoreReadError        Reason = "StorageReadError"
	MethodNotAllowed      Reason = "MethodNotAllowed"
	UnsupportedMediaType  Reason = "UnsupportedMediaType"
)

// Status is what an API server answers when there is no object to return. It is immutable.
type Status struct {
	Success    bool
	Code       int // of HTTP
	Reason     Reason
	Message    string
	RetryAfter int    // seconds, which also stand in the header Retry-After; 0: none
	Continue   string // of an expired continue token: for the rest of the list, inconsistent
	TooLarge   bool   // its cause is ResourceVersionTooLarge
	Resource   Resource
	Name       string
	UID        string   // of what was deleted
	Causes     []string // of Invalid, each "spec.containers: Required value"; Message has them all

	Custom *Definition // of a custom resource
}

// Error returns the message.
func (s *Status) Error() string { return s.Message }

// JSON returns the status as it stands in a response.
func (s *Status) JSON() json.Value {
	meta := json.Object(nil)
	if s.Continue != "" {
		meta = meta.With(json.String(s.Continue), "continue")
	}
	status := "Failure"
	if s.Success {
		status = "Success"
	}
	v := json.Object([]string{"kind", "apiVersion", "metadata", "status"}, json.String("Status"), json.String("v1"), meta,
		json.String(status))
	if s.Message != "" {
		v = v.With(json.String(s.Message), "message")
	}
	if s.Reason != "" {
		v = v.With(json.String(string(s.Reason)), "reason")
	}
	if s.Name != "" {
		v = v.With(json.String(s.Name), "details", "name")
		names := Type{s.Resource, s.Custom}.Names()
		if names.Group != "" {
			v = v.With(json.String(names.Group), "details", "group")
		}
		v = v.With(json.String(names.Plural), "details", "kind")
	}
	if s.UID != "" {
		v = v.With(json.String(s.UID), "details", "uid")
	}
	if s.TooLarge {
		cause := json.Object([]string{"reason", "message"}, json.String("ResourceVersionTooLarge"),
			json.String("Too large resource version"))
		v = v.With(json.Array(cause), "details", "causes")
	}
	if s.RetryAfter > 0 {
		v = v.With(json.Int(int64(s.RetryAfter)), "details", "retryAfterSeconds")
	}
	if s.Success && s.Code == 200 {
		return v // the answer to a deletion has no code
	}
	return v.With(json.Int(int64(s.Code)), "code")
}
