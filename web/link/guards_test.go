package link_test

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/link"
)

func packedLink(t *testing.T, parts ...any) string {
	t.Helper()
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.DefaultCompression)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(msgpack.NewEncoder(w).Encode(parts), w.Close()); err != nil {
		t.Fatal(err)
	}
	return "#v=1&z=" + base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// Each link here has one fault and is otherwise valid.
func TestEachCheckHoldsByItself(t *testing.T) {
	none, long := []any{}, strings.Repeat("a", 65)
	if _, err := link.Decode(packedLink(t, "", none, none, 0, "", "", ""), nil); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		fragment string
		want     error
	}{
		"too large":      {"#v=1&unknown=" + strings.Repeat("a", link.BytesMax), link.ErrTooLarge},
		"long model":     {"#v=1&m=" + long, link.ErrContent},
		"model as text":  {"#v=1&m=%3Cb%3E", link.ErrContent},
		"long hash":      {"#v=1&h=" + long, link.ErrContent},
		"long panel":     {"#v=1&panel=" + long, link.ErrContent},
		"leading zero":   {"#v=1&seed=07", link.ErrContent},
		"an eighth part": {packedLink(t, "", none, none, 0, "", "", "", ""), link.ErrDamaged},
		"nil for a list": {packedLink(t, "", nil, none, 0, "", "", ""), link.ErrDamaged},
		"half a pair":    {packedLink(t, "", none, []any{0}, "", "", "", ""), link.ErrDamaged},
	} {
		if _, err := link.Decode(c.fragment, nil); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestASettingCannotAddKeysToALink(t *testing.T) {
	const value = "etcd&members=9"
	fragment, err := link.Encode(link.Run{Config: []link.Pair{{Key: "preset", Value: value}}})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := link.Decode(fragment, nil); err != nil || len(r.Config) != 1 || r.Config[0].Value != value {
		t.Errorf("%s holds %v: %v", fragment, r.Config, err)
	}
}

func TestAMissingListIsNamed(t *testing.T) {
	_, err := link.Decode(packedLink(t, "", nil, []any{}, 0, "", "", ""), nil)
	if err == nil || !strings.Contains(err.Error(), "the configuration is missing") {
		t.Errorf("got %v", err)
	}
}

// Random text barely compresses, so Base64 pushes a run that is under the limit over it.
func TestARunThatCompressesBadlyIsRefused(t *testing.T) {
	const alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789!#%&()*+,-./:;<=>?@[]^_{|}~"
	var run link.Run
	random, text := rand.New(rand.NewPCG(1, 2)), make([]byte, 2000)
	for range link.BytesMax / (len(text) + 50) {
		for i := range text {
			text[i] = alphabet[random.IntN(len(alphabet))]
		}
		run.Tape = append(run.Tape, link.Timed{Command: script.Elect{Name: "k", Proposal: "v" + string(text)}})
	}
	fragment, err := link.Encode(run)
	if !errors.Is(err, link.ErrTooLarge) || !strings.Contains(err.Error(), "too long for a link") {
		t.Errorf("got a link of %d bytes and the error %.200v", len(fragment), err)
	}
}
