package kubectl

import (
	"errors"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// statusError is a refusal of the server, with what kubectl puts before its message.
type statusError struct {
	status  *kubeapi.Status
	message string
}

func (r *statusError) Error() string { return r.message }

// errorFor returns the error that a failure status stands for.
func errorFor(s *kubeapi.Status) error { return &statusError{status: s, message: s.Message} }

// textError is an error that is a constant; its text may be whole sentences.
type textError string

func (e textError) Error() string { return string(e) }

// unreachable is why there is no answer, in the words of Go's client.
type unreachable string

func (u unreachable) Error() string { return string(u) }

// hasReason reports whether an error is a refusal for a reason.
func hasReason(err error, reason kubeapi.Reason) bool {
	var r *statusError
	return errors.As(err, &r) && r.status.Reason == reason
}

// addSource puts before an error what was done when it occurred, and with which file (cmdutil.AddSourceToErr).
func addSource(verb, source string, err error) error {
	if source == "" {
		return err
	}
	prefix := "error when " + verb + " " + strconv.Quote(source) + ": "
	var r *statusError
	if errors.As(err, &r) {
		return &statusError{status: r.status, message: prefix + r.message}
	}
	return errors.New(prefix + err.Error())
}

// finish ends the process with what has gone wrong, if anything has (cmdutil.CheckErr).
func (p *Process) finish(errs ...error) {
	errs = append(p.errs[:len(p.errs):len(p.errs)], errs...)
	for _, err := range errs {
		if refusal, ok := errors.AsType[*notSimulatedError](err); ok {
			p.complain(refusal.Error() + "\n")
			p.exit(unsupported.Exit)
			return
		}
	}
	if len(errs) == 0 && p.warned > 0 && p.line.Bool("warnings-as-errors") {
		noun := " warnings"
		if p.warned == 1 {
			noun = " warning"
		}
		errs = []error{errors.New(strconv.Itoa(p.warned) + noun + " received")}
	}
	switch len(errs) {
	case 0:
		p.exit(0)
		return
	case 1:
		p.complain(onlyText(errs[0]))
	default:
		for _, err := range errs {
			text, _ := standardText(err)
			p.complain(text + "\n")
		}
	}
	p.exit(exitError)
}

// fail ends the process with an error of its own.
func (p *Process) fail(text string) { p.finish(errors.New(text)) }

// usage refuses the arguments of a command.
func (p *Process) usage(text string) {
	p.fail(text + "\nSee 'kubectl " + p.line.Name + " -h' for help and examples")
}

// addError keeps an error until the command ends.
func (p *Process) addError(err error) { p.errs = append(p.errs[:len(p.errs):len(p.errs)], err) }

// onlyText returns what is printed when there is one error.
func onlyText(err error) string {
	var r *statusError
	if errors.As(err, &r) && r.status.Reason == kubeapi.Invalid {
		return invalid(r.status)
	}
	text, known := standardText(err)
	if !known && !strings.HasPrefix(text, "error: ") {
		text = "error: " + text
	}
	return strings.TrimSuffix(text, "\n") + "\n"
}

// invalid is what is printed about an object with wrong fields.
func invalid(s *kubeapi.Status) string {
	text := "The request is invalid"
	if kind, rest, ok := strings.Cut(s.Message, ` "`); ok && len(s.Causes) > 0 {
		name, _, _ := strings.Cut(rest, `" is invalid`)
		kind, _, _ = strings.Cut(kind, ".")
		if kind != "" {
			text = "The " + kind + ` "` + name + `" is invalid`
		}
	} else {
		return text + ": " + s.Message + "\n"
	}
	if len(s.Causes) == 1 {
		return text + ": " + s.Causes[0] + "\n"
	}
	return text + ": \n* " + strings.Join(s.Causes, "\n* ") + "\n"
}

// standardText returns an error as it stands among others. known is false if it is none of the usual ones
// (cmdutil.StandardErrorMessage).
func standardText(err error) (text string, known bool) {
	var r *statusError
	var u unreachable
	switch {
	case errors.As(err, &r) && r.status.Reason == "Unauthorized":
		return "error: You must be logged in to the server (" + r.message + ")", true
	case errors.As(err, &r) && r.status.Reason != "":
		return "Error from server (" + string(r.status.Reason) + "): " + r.message, true
	case errors.As(err, &r):
		return "Error from server: " + r.message, true
	case errors.As(err, &u) && strings.Contains(string(u), "connection refused"):
		host := strings.TrimPrefix(string(u), "dial tcp ")
		host, _, _ = strings.Cut(host, ": ")
		return "The connection to the server " + host + " was refused - did you specify the right host or port?", true
	case errors.As(err, &u):
		return "Unable to connect to the server: " + string(u), true
	}
	return err.Error(), false
}

func asStatus(err error, r **statusError) bool { return errors.As(err, r) }

func generated(from string) error {
	return errors.New("from " + from + ": cannot use generate name with apply")
}

// conflictText is the error when others manage fields that are to be applied.
func conflictText(err error) error {
	return errors.New(err.Error() + `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the ` + "`--force-conflicts`" + ` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`)
}
