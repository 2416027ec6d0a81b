package strategy

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// What an API server refuses with (apimachinery pkg/api/errors).

// Modified is why an update fails that goes by an old version (registry/generic/registry, OptimisticLockErrorMsg).
const Modified = "the object has been modified; please apply your changes to the latest version and try again"

// Subject builds the errors about the objects of one type.
type Subject struct{ of kubeapi.Type }

// About returns the subject for a built-in or custom type.
func About(t kubeapi.Type) Subject { return Subject{t} }

func (s Subject) status(code int, reason kubeapi.Reason, name, message string) *kubeapi.Status {
	return &kubeapi.Status{Code: code, Reason: reason, Resource: s.of.Resource, Custom: s.of.Custom, Name: name,
		Message: message}
}

// NotFound is the status of a request for an object that is not there.
func (s Subject) NotFound(name string) *kubeapi.Status {
	return s.status(404, kubeapi.NotFound, name, s.of.String()+" "+quoted(name)+" not found")
}

// Exists is the status of a create when there is such an object already.
func (s Subject) Exists(name string) *kubeapi.Status {
	return s.status(409, kubeapi.AlreadyExists, name, s.of.String()+" "+quoted(name)+" already exists")
}

// Forbidden is the answer when something may not be done to an object.
func (s Subject) Forbidden(name, why string) *kubeapi.Status {
	return s.status(403, kubeapi.Forbidden, name, s.of.String()+" "+quoted(name)+" is forbidden: "+why)
}

// Conflict is the status of a request that took an object for another than it is. What is how the resource is called:
// some errors name the kind, one a subresource.
func (s Subject) Conflict(what, name, why string) *kubeapi.Status {
	return s.status(409, kubeapi.Conflict, name, "Operation cannot be fulfilled on "+what+" "+quoted(name)+": "+why)
}

// Invalid is the status that lists what is wrong with an object, field by field. What is how its kind is called:
// "Deployment.apps".
func (s Subject) Invalid(what, name string, causes ...string) *kubeapi.Status {
	all := strings.Join(causes, ", ")
	if len(causes) > 1 {
		all = "[" + all + "]"
	}
	status := s.status(422, kubeapi.Invalid, name, what+" "+quoted(name)+" is invalid: "+all)
	status.Causes = causes
	return status
}

// Kind returns how errors call the kind: "Pod", "Deployment.apps".
func (s Subject) Kind() string {
	return strings.TrimSuffix(s.of.Names().Kind+"."+s.of.Names().Group, ".")
}

// NotFound is Subject.NotFound for a built-in resource.
func NotFound(r kubeapi.Resource, name string) *kubeapi.Status { return About(r.Type()).NotFound(name) }

// Exists is Subject.Exists for a built-in resource.
func Exists(r kubeapi.Resource, name string) *kubeapi.Status { return About(r.Type()).Exists(name) }

// Forbidden is Subject.Forbidden for a built-in resource.
func Forbidden(r kubeapi.Resource, name, why string) *kubeapi.Status {
	return About(r.Type()).Forbidden(name, why)
}

// Conflict is Subject.Conflict for a built-in resource.
func Conflict(r kubeapi.Resource, what, name, why string) *kubeapi.Status {
	return About(r.Type()).Conflict(what, name, why)
}

// Invalid is Subject.Invalid for a built-in resource.
func Invalid(r kubeapi.Resource, what, name string, causes ...string) *kubeapi.Status {
	return About(r.Type()).Invalid(what, name, causes...)
}

// Kind is Subject.Kind for a built-in resource.
func Kind(r kubeapi.Resource) string { return About(r.Type()).Kind() }

// BadRequest is the status of a request that makes no sense.
func BadRequest(why string) *kubeapi.Status {
	return &kubeapi.Status{Code: 400, Reason: kubeapi.BadRequest, Message: why}
}

// Internal is what all other errors are, etcd's among them.
func Internal(why string) *kubeapi.Status { return &kubeapi.Status{Code: 500, Message: why} }

func quoted(s string) string { return `"` + s + `"` }
