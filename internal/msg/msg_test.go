package msg_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/msg"
)

func shout(t msg.Text) string {
	return strings.NewReplacer("key", "KEY", "is", "IS").Replace(t.English())
}

func TestOnlyTemplatesAreTranslated(t *testing.T) {
	text := msg.New("%s is in %v", "key", msg.Plural(2, "%d key", "%d keys", 2))
	if got := text.String(); got != "key is in 2 keys" {
		t.Errorf("English: %q", got)
	}
	if got := text.In(shout); got != "key IS in 2 KEYs" {
		t.Errorf("translated: %q", got)
	}
	if got := msg.Of(errors.New("key is 100% gone")).In(shout); got != "key is 100% gone" {
		t.Errorf("a foreign error: %q", got)
	}
	if got := msg.Marked("it is 5% full").In(shout); got != "it IS 5% full" {
		t.Errorf("a marked message: %q", got)
	}
}

func TestWrappedErrorKeepsItsKindOutOfTheMessage(t *testing.T) {
	kind := errors.New("cannot do that")
	err := msg.Wrap(kind, msg.New("%s is down", "n1"))
	if !errors.Is(err, kind) || err.Error() != "cannot do that: n1 is down" || msg.Of(err).In(shout) != "n1 IS down" {
		t.Errorf("got %q with the message %q", err, msg.Of(err))
	}
}

func TestFrozenMessagesCompareByValue(t *testing.T) {
	frozen := func(key string) msg.Frozen {
		return msg.New("%q is in %v", key, msg.Plural(2, "%d key", "%d keys", 2)).Freeze()
	}
	if a, b := frozen("key"), frozen("key"); a != b || a == frozen("other") {
		t.Error("equality does not follow the arguments")
	}
	if got := frozen("key").Or("unused").In(shout); got != `"key" IS in 2 KEYs` {
		t.Errorf("translated: %q", got)
	}
	if got := (msg.Frozen{}).Or("key").In(shout); got != "key" {
		t.Errorf("without a message: %q", got)
	}
}
