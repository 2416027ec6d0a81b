// Package standin keeps the passwords that are typed at a prompt out of a run, and so out of its address, its link and
// whatever saves it.
//
// The run gets a stand-in, which is a hash of the password under a key that never leaves the browser. Typing the same
// password after a reload gives the same stand-in, whereas someone who has only the link cannot even test a guess. A
// plain hash would not do, because most passwords are in a dictionary.
//
// A password that is written in a command stays there. Such a password has to match the same one at a prompt, in
// either order:
//
//	written first: the prompt gets the password itself, which the run has anyway (For)
//	typed first:   the run is told what the stand-in replaced, just before the command gives that away (Revealed)
package standin

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dchest/siphash"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Key is a browser's random secret.
type Key [2]uint64

const (
	prefix = "hidden-"

	// maxPasswordBytes is bcrypt's limit. The stand-in of a longer password has to be refused as well.
	maxPasswordBytes = 72

	// How far to look for the logins of a command. That covers a script that waits for a cluster to start.
	maxLookahead      = 2 * sim.Minute
	maxLookaheadTurns = 50_000
)

func (k Key) standIn(password string) string {
	text := fmt.Sprintf("%s%016x", prefix, siphash.Hash(k[0], k[1], []byte(password)))
	if len(password) > maxPasswordBytes {
		text += strings.Repeat("-", maxPasswordBytes)
	}
	return text
}

// For returns the command that answers the console's prompt with a line that was typed.
func (k Key) For(w *world.World, line string) script.Password {
	password := strings.TrimSpace(line) // as etcdctl does
	if password == "" {
		return script.Password{}
	}
	if prompt, _ := w.Console().PasswordPrompt(sim.Client(1)); prompt == "" {
		password = strings.Fields(password)[0] // With --interactive=false, etcdctl reads one word.
	}

	isKnown := func(m *etcd.Member) bool { return m.Up() && m.Auth().HasPassword(password) }
	if slices.ContainsFunc(w.Members(), isKnown) {
		return script.Password{Text: password}
	}
	return script.Password{Text: k.standIn(password)}
}

// Revealed returns what to tell a run before a command, if that spells out passwords which the run has stand-ins for.
// It tries the command on a clone, because a shell can put a password together in any way, and because a word that
// merely equals a password must not give it away.
func (k Key) Revealed(w *world.World, c script.Command) (revealed []script.Password) {
	hidden := hiddenIn(w)
	if len(hidden) == 0 {
		return nil
	}

	for _, password := range passwordsSentBy(w, c) {
		standIn := k.standIn(password)
		if hidden[standIn] {
			delete(hidden, standIn)
			revealed = append(revealed, script.Password{Text: password, StandIn: standIn})
		}
	}
	return revealed
}

// hiddenIn returns the stand-ins whose passwords a run does not know.
func hiddenIn(w *world.World) map[string]bool {
	hidden, known := map[string]bool{}, map[string]bool{}
	for _, given := range w.Commanded() {
		typed, _ := given.Command.(script.Password)
		switch {
		case typed.StandIn != "":
			known[typed.StandIn] = true
			delete(hidden, typed.StandIn)
		case strings.HasPrefix(typed.Text, prefix) && !known[typed.Text]:
			hidden[typed.Text] = true
		}
	}
	return hidden
}

// passwordsSentBy returns the passwords that clients would send after a command.
func passwordsSentBy(w *world.World, c script.Command) (passwords []string) {
	w = w.Clone()
	next := w.Journal().Next()
	if w.Do(c) != nil {
		return nil
	}

	end := w.Now() + maxLookahead
	for range maxLookaheadTurns {
		for ; next < w.Journal().Next(); next++ {
			r := w.Journal().At(next)
			if r == nil || r.Packet == nil || r.Packet.Request() == nil {
				continue
			}
			if call, _ := r.Packet.Request().Call.(api.Auth); call.Password != "" {
				passwords = append(passwords, call.Password)
			}
		}
		if w.Advance(end, 1) || w.Broken() != nil {
			break
		}
	}
	return passwords
}
