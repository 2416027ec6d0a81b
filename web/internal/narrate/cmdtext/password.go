package cmdtext

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/link"
)

// passwordSigns errs toward a warning, because a shell can put a password together in any number of ways.
var passwordSigns = regexp.MustCompile(`(?i)passw(or)?d|PRIVATE KEY|` + // flags, variables, JSON, prompts and values
	`(user add|--user|ETCDCTL_USER|curl\b.* -u)[ =]+(\S*|[^-;|\n]*)[:$]|` + // NAME:PASSWORD, or a variable
	`user add .*--interactive|` + // a password on standard input
	`^grpc .* (Authenticate|UserAdd|--token) |` + // a real program's request
	`://[^\s/:]+:[^\s/]+@`)

// noise removes a harmless flag, and line continuations as typed and as stored.
var noise = strings.NewReplacer("--no-password", "", "\\\n", " ", `\\\n`, " ")

// standInLine answers a prompt with what package standin has made of a password, which gives nothing away.
var standInLine = regexp.MustCompile(`(?m)^password hidden-[0-9a-f]{16}-*$`)

// HasPassword reports whether some commands seem to contain a password or a private key.
func HasPassword(commands string) bool {
	return passwordSigns.MatchString(standInLine.ReplaceAllString(noise.Replace(commands), ""))
}

// LinkHasPassword is HasPassword for the run in a link's fragment.
func LinkHasPassword(fragment string) bool {
	run, err := link.Decode(fragment, nil)
	return err == nil && slices.ContainsFunc(run.Tape, func(t link.Timed) bool { return HasPassword(t.Command.String()) })
}

// PasswordWarning is shown wherever such commands are about to be shared.
func PasswordWarning() string {
	return tr.T("The commands in this run seem to contain a password or a private key. Anyone you share them with " +
		"can read it, so make sure that it is made up.")
}
