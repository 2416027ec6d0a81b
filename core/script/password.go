package script

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// Password is a line typed at the password prompt of an etcdctl that runs in a client's shell.
//
// With StandIn, it answers no prompt. It says that Text is the password for which that stand-in was typed, so that a
// command can spell it out from then on.
type Password struct {
	Text    string
	Client  Name
	StandIn string
}

func (Password) command() {}

func (c Password) String() string {
	text := "password " + quote(c.Text)
	if c.StandIn != "" {
		text += " --stand-in " + quote(c.StandIn)
	}
	return text + flagName("client", c.Client)
}

// login reads --user and --password (global.go, authCfgFromCmd). The Go client ignores either one without the other.
func (v *invocation) login() (user, password string) {
	if v.Text("auth-jwt-token") != "" {
		v.notSimulated("JWT (--auth-jwt-token)", "Log in with --user NAME:PASSWORD.")
	}
	user = v.Text("user")
	password = v.Text("password")
	switch {
	case user == "" || password != "":
	case strings.Contains(user, ":"):
		user, password, _ = strings.Cut(user, ":")
	case !v.line.Piped && v.readsTerminal():
		v.wants = NoInput
		v.refusal = nil
		v.notSimulated("a password prompt together with other typed input", "Use --user NAME:PASSWORD.")
	default:
		password = v.readLine("Password: \n")
	}

	if user == "" || password == "" {
		return "", ""
	}
	v.requireUTF8(user, password)
	return user, password
}

// loginBeforeRefusal returns the flags of a refused line that logs in first. These commands create their client before
// they have checked all of their input.
func (v *invocation) loginBeforeRefusal() Flags {
	checksLate := slices.Contains(
		[]string{"txn", "watch", "elect", "lease timetolive", "member add", "member update"}, v.Name)
	if !checksLate || v.connected.Connection.User == "" || v.wants != NoInput || v.refusal.Exit == unsupported.Exit {
		return Flags{}
	}
	return v.connected
}

func (v *invocation) readsTerminal() bool {
	return v.wants == ValueInput || v.Name == "txn" && len(v.Args) == 0 || v.Name == "watch" && v.Bool("interactive")
}

// newPassword reads the password of user add or user passwd (user_command.go).
func (v *invocation) newPassword(user string) string {
	if !v.Bool("interactive") {
		return v.scanWord()
	}

	password := v.readLine("Password of " + user + ": \n")
	if password == "" {
		v.refuse(exitBadArgs, "empty password")
	}
	if v.readLine("Type password of "+user+" again for confirmation: \n") != password {
		v.refuse(exitBadArgs, "given passwords are different")
	}
	return password
}

// scanWord reads like fmt.Scanf("%s"), which takes a word and the character after it, and leaves the rest of a pipe.
func (v *invocation) scanWord() string {
	input := v.line.Stdin
	words := strings.Fields(v.readLine(""))
	if len(words) == 0 {
		return ""
	}
	if v.line.Piped {
		_, rest, _ := strings.Cut(input, words[0])
		_, size := utf8.DecodeRuneInString(rest)
		v.line.Stdin = rest[size:]
	}
	return words[0]
}

// readLine takes the next line of standard input or of the terminal. If it is yet to be typed, the reading ends here.
func (v *invocation) readLine(prompt string) (line string) {
	if v.refusal != nil {
		return ""
	}
	v.asked = append(v.asked, prompt)
	switch {
	case v.line.Piped:
		line, v.line.Stdin, _ = strings.Cut(v.line.Stdin, "\n")
	case len(v.asked) <= len(v.line.Typed):
		line = v.line.Typed[len(v.asked)-1]
	default:
		v.wants = PasswordInput
		v.notSimulated("a password prompt outside a shell", "Write the user as NAME:PASSWORD.")
	}
	return strings.TrimSpace(line)
}

// loginFlags is the inverse of login.
func loginFlags(user, password string) string {
	switch {
	case user == "":
		return ""
	case strings.Contains(user, ":"):
		return " --user " + quote(user) + " --password " + quote(password)
	}
	return " --user " + quote(user+":"+password)
}
