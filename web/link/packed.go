package link

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"io"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The packed form is one msgpack array of these parts, in this order. The config is key, value, key, value …; the tape
// is the time since the action before, the command's text, and so on. A change of the parts is a new Version.
const (
	partScenario = iota
	partConfig
	partTape
	partAt
	partHash
	partPanel
	partSelect
	parts
)

// pack returns the value of z.
func (r Run) pack() (string, error) {
	raw := r.msgpack()
	if len(raw) > BytesMax {
		return "", tooLarge("", "the run takes %d bytes, and a link holds at most %d", len(raw), BytesMax)
	}
	var b bytes.Buffer
	w, _ := flate.NewWriter(&b, flate.BestCompression) // fails only for a level that does not exist
	_, err := w.Write(raw)
	if err := errors.Join(err, w.Close()); err != nil {
		return "", damaged("", "the run could not be packed: %v", err)
	}
	return base64.RawURLEncoding.EncodeToString(b.Bytes()), nil
}

// msgpack writes the parts by hand: reflection would cost size in the browser. Writing to a buffer does not fail.
func (r Run) msgpack() []byte {
	var b bytes.Buffer
	e := msgpack.NewEncoder(&b)
	_ = e.EncodeArrayLen(parts)
	_ = e.EncodeString(r.Scenario)
	_ = e.EncodeArrayLen(2 * len(r.Config))
	for _, p := range r.Config {
		_ = e.EncodeString(p.Key)
		_ = e.EncodeString(p.Value)
	}
	_ = e.EncodeArrayLen(2 * len(r.Tape))
	last := sim.Time(0)
	for _, c := range r.Tape {
		_ = e.EncodeInt(int64(c.At - last))
		_ = e.EncodeString(c.Command.String())
		last = c.At
	}
	_ = e.EncodeInt(int64(r.At))
	_ = e.EncodeString(r.Hash)
	_ = e.EncodeString(r.UI.Panel)
	_ = e.EncodeString(r.UI.Select)
	return b.Bytes()
}

// unpack reads the value of z.
func unpack(z string) (Run, error) {
	packed, err := base64.RawURLEncoding.DecodeString(z)
	if err != nil {
		var at base64.CorruptInputError
		if errors.As(err, &at) {
			return Run{}, damaged("z", "character %d is not base64url", int64(at)+1)
		}
		return Run{}, damaged("z", "it is not base64url")
	}
	// One byte more than allowed is enough to know that there is too much, whatever the rest would unpack to.
	raw, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), BytesMax+1))
	switch {
	case len(raw) > BytesMax:
		return Run{}, tooLarge("z", "it unpacks to more than %d bytes", BytesMax)
	case errors.Is(err, io.ErrUnexpectedEOF):
		return Run{}, damaged("z", "the end is missing. The link may have been cut off when it was copied")
	case err != nil:
		return Run{}, damaged("z", "it cannot be decompressed")
	}
	u := unpacker{d: msgpack.NewDecoder(bytes.NewReader(raw))}
	return u.run()
}

// unpacker reads msgpack. The first mistake is kept, and from then on everything read is empty.
type unpacker struct {
	d   *msgpack.Decoder
	err error
}

func (u *unpacker) run() (Run, error) {
	var r Run
	if n := u.list(msg.Mark("the run")); u.err == nil && n != parts {
		u.err = damaged("z", "it has %d parts instead of %d", n, parts)
	}
	r.Scenario = u.text(msg.Mark("the scenario"))
	most := (1 + script.MembersMax) * len(script.Settings()) // for all members, and for each
	for n := u.pairs(msg.Mark("the configuration"), most); n > 0 && u.err == nil; n-- {
		r.Config = append(r.Config, Pair{u.text(msg.Mark("a setting's name")), u.text(msg.Mark("a setting's value"))})
	}
	last := sim.Time(0)
	n := u.pairs(msg.Mark("the command history"), CommandsMax)
	for i := 0; i < n && u.err == nil; i++ {
		last += u.micros(action(i))
		text := u.text(action(i))
		if u.err != nil {
			break
		}
		var c Timed
		c.At = last
		c.Command, u.err = parseCommand(i, text)
		r.Tape = append(r.Tape, c)
	}
	r.At = u.micros(msg.Mark("the time"))
	r.Hash = u.text(msg.Mark("the hash"))
	r.UI.Panel = u.text(msg.Mark("the view"))
	r.UI.Select = u.text(msg.Mark("the selection"))
	if u.err != nil {
		return Run{}, u.err
	}
	return r, nil
}

// list reads the length of an array.
func (u *unpacker) list(what string) int {
	if u.err != nil {
		return 0
	}
	n, err := u.d.DecodeArrayLen()
	if err != nil || n < 0 {
		u.err = damaged("z", "%v is missing", msg.Marked(what))
	}
	return n
}

// pairs reads the length of an array that holds pairs, and returns how many.
func (u *unpacker) pairs(what string, most int) int {
	n := u.list(what)
	switch {
	case u.err != nil:
	case n%2 != 0:
		u.err = damaged("z", "%v ends with an incomplete pair", msg.Marked(what))
	case n/2 > most:
		u.err = tooLarge("z", "%v has %d items, and the limit is %d", msg.Marked(what), n/2, most)
	}
	return n / 2
}

func (u *unpacker) text(what string) string {
	if u.err != nil {
		return ""
	}
	s, err := u.d.DecodeString()
	if err != nil {
		u.err = damaged("z", "%v is not text", msg.Marked(what))
	}
	return s
}

func (u *unpacker) micros(what string) sim.Time {
	if u.err != nil {
		return 0
	}
	n, err := u.d.DecodeInt64()
	if err != nil {
		u.err = damaged("z", "%v is not a number of microseconds", msg.Marked(what))
	}
	return sim.Time(n)
}
