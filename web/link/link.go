package link

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Encode returns the fragment for a run, with its "#". Its error is an *Error: a link that could not be opened again is
// not made.
func Encode(r Run) (string, error) {
	if err := r.check(); err != nil {
		return "", err
	}
	for i, c := range r.Tape {
		if _, err := parseCommand(i, c.Command.String()); err != nil {
			return "", err // made by hand, with a name or a length that the language does not have
		}
	}
	head := "#v=" + strconv.Itoa(Version)
	if r.Model != "" {
		head += "&m=" + r.Model
	}
	play := ""
	if r.Plays {
		play = Playing("", r.From)
	}
	if text := head + r.readable(); len(text) <= ReadableBytesMax {
		return text + play, nil
	}
	z, err := r.pack()
	if err != nil {
		return "", err
	}
	if text := head + "&z=" + z + play; len(text) <= BytesMax {
		return text, nil
	}
	return "", tooLarge("", "the run is too long for a link")
}

// Playing returns the link that plays the run from an instant on, made of one that stands still at its end.
func Playing(fragment string, from sim.Time) string { return fragment + "&play=" + micros(from) }

// Decode reads a fragment, with or without its "#". known reports whether there is a scenario of that name; nil knows
// them all. The error is an *Error. Keys that the format does not have are ignored.
func Decode(fragment string, known func(scenario string) bool) (Run, error) {
	if len(fragment) > BytesMax {
		return Run{}, tooLarge("", "the link is %d bytes long, and the limit is %d", len(fragment), BytesMax)
	}
	list, err := fields(strings.TrimPrefix(fragment, "#"))
	if err != nil {
		return Run{}, err
	}
	if err := checkVersion(list); err != nil {
		return Run{}, err
	}
	r, err := decode(list)
	if err == nil {
		err = r.check()
	}
	if err == nil && r.Scenario != "" && known != nil && !known(r.Scenario) {
		err = content("s", "there is no scenario %s", quote(r.Scenario))
	}
	if err != nil {
		return Run{}, err
	}
	return r, nil
}

// checkVersion comes before everything else: what the other keys mean depends on it.
func checkVersion(list []field) error {
	for _, f := range list {
		if f.key != "v" {
			continue
		}
		n, err := strconv.ParseUint(f.value, 10, 31)
		switch {
		case err != nil || n == 0:
			return damaged("v", "%s is not a version number", quote(f.value))
		case n > Version:
			return failure(ErrNewer, "",
				"this link was made by a newer version of etcdscope. It has format v%d, and this page reads v%d", n, Version)
		}
		return nil
	}
	return damaged("", "the link has no version. It should start with #v=%d", Version)
}

// decode reads the form that the link has.
func decode(list []field) (Run, error) {
	at := slices.IndexFunc(list, func(f field) bool { return f.key == "z" })
	if at < 0 {
		return parseReadable(list)
	}
	r, err := unpack(list[at].value)
	for _, f := range list {
		switch f.key {
		case "v", "z":
		case "m", "play":
			if err == nil {
				err = r.set(f)
			}
		default:
			return Run{}, damaged("z", "a packed link cannot have other parameters")
		}
	}
	return r, err
}
