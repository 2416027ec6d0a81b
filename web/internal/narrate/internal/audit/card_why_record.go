package audit

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// whyField follows a path into a value. The result is invalid if the path leads nowhere.
func whyField(v reflect.Value, path string) reflect.Value {
	for step := range strings.SplitSeq(path, ".") {
		if step == "set" {
			return reflect.ValueOf(!v.IsZero())
		}
		for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		index, err := strconv.Atoi(step)
		switch {
		case !v.IsValid():
		case step == "len":
			v = reflect.ValueOf(v.Len())
		case err != nil:
			v = v.FieldByName(step)
		case index >= v.Len() || -index > v.Len():
			return reflect.Value{}
		default:
			v = v.Index((index + v.Len()) % v.Len())
		}
		if !v.IsValid() {
			break
		}
	}
	return v
}

func whyHasFields(root any, fields []claim.WhyField) error {
	for _, f := range fields {
		found := whyField(reflect.ValueOf(root), f.Path)
		if !found.IsValid() {
			return fmt.Errorf("a %T has no %s", root, f.Path)
		}
		got, want := fmt.Sprint(found.Interface()), fmt.Sprint(f.Value)
		if got != want {
			return fmt.Errorf("its %s is %.80s, not %.80s", f.Path, got, want)
		}
	}
	return nil
}

func whyMessage(m *moment, c claim.WhyMessage) error {
	r := m.record(c.Record)
	if r == nil || r.Packet == nil {
		return fmt.Errorf("record %d has no message", c.Record)
	}
	p := r.Packet
	var content any = p.Payload
	if p.Raft() != nil {
		content = p.Raft()
	}
	if p.From != c.From || p.To != c.To || fmt.Sprintf("%T", content) != "*"+c.Type {
		return fmt.Errorf("it is a %T from %v to %v", content, p.From, p.To)
	}
	return whyHasFields(content, c.Fields)
}

func whyNotified(m *moment, c claim.WhyNotified) error {
	err := fmt.Errorf("%v received nothing at %v", c.Client, c.At)
	records(m.World, func(r *journal.Record) {
		isThen := r.Kind == journal.AtClient && r.Where == c.Client && r.At == c.At
		if err != nil && isThen && r.Client.Kind == client.WatchReceived {
			err = whyHasFields(r.Client, c.Fields)
		}
	})
	return err
}

func init() {
	register(whyMessage)
	register(whyNotified)
	register(func(m *moment, c claim.WhyHeld) error {
		isHeld := func(f world.Flight) bool { return f.ID == c.Message && f.Due < 0 }
		return unless(slices.ContainsFunc(m.InFlight(), isHeld), "m%d is not held", c.Message)
	})
	register(func(m *moment, c claim.WhyRecord) error { return whyHasFields(m.record(c.Seq), c.Fields) })
}
