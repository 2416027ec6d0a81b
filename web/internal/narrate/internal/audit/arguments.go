package audit

import (
	"fmt"
	"reflect"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// Covers returns an error if a sentence names a machine or states a number that its claim does not mention. Without
// this, a true claim could vouch for a sentence about something else.
func Covers(c claim.Claim, args []any) error {
	claimed, stated := contentsOf(c), contentsOf(args...)
	if missing := stated.hosts &^ claimed.hosts; missing != 0 {
		return fmt.Errorf("the claim does not mention all of its machines: %b is missing", missing)
	}
	for n := range stated.stated {
		if !claimed.numbers[n] {
			return fmt.Errorf("the claim does not mention the number %d", n)
		}
	}
	return nil
}

// contents are the machines, numbers and strings within some values.
type contents struct {
	hosts   sim.Set
	numbers map[int64]bool // with the lengths of lists
	stated  map[int64]bool // without those, and without the values of enumerations, which are bytes
	texts   []string
}

func contentsOf(values ...any) *contents {
	c := &contents{numbers: map[int64]bool{}, stated: map[int64]bool{}}
	for _, v := range values {
		c.add(reflect.ValueOf(v), 0)
	}
	return c
}

// maxDepth keeps the walk out of the stores that some messages carry.
const maxDepth = 14

func (c *contents) add(v reflect.Value, depth int) {
	if !v.IsValid() || depth > maxDepth {
		return
	}
	switch t := v.Type(); {
	case t == reflect.TypeFor[claim.Measure]():
		c.addMeasure(v.Interface().(claim.Measure))
	case t == reflect.TypeFor[sim.Host]():
		c.hosts |= sim.Host(v.Uint()).Bit()
	case t == reflect.TypeFor[raft.ID]():
		c.hosts |= hostOf(raft.ID(v.Uint())).Bit()
	case t == reflect.TypeFor[sim.Set](), t.Name() == "Hosts" && v.CanUint():
		c.hosts |= sim.Set(v.Uint())
	case v.CanInt():
		c.addNumber(v.Int())
	case v.Kind() == reflect.Uint8:
		c.numbers[int64(v.Uint())] = true
	case v.CanUint():
		c.addNumber(int64(v.Uint()))
	case v.Kind() == reflect.String:
		c.texts = append(c.texts, v.String())
	case v.Kind() == reflect.Pointer, v.Kind() == reflect.Interface:
		c.add(v.Elem(), depth+1)
	case v.Kind() == reflect.Slice && t.Elem() != reflect.TypeFor[byte]():
		c.numbers[int64(v.Len())] = true
		for i := range v.Len() {
			c.add(v.Index(i), depth+1)
		}
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if t.Field(i).IsExported() {
				c.add(v.Field(i), depth+1)
			}
		}
	}
}

func (c *contents) addNumber(n int64) {
	c.numbers[n] = true
	c.stated[n] = true
}

// addMeasure knows which quantities have a machine as their value or as their argument.
func (c *contents) addMeasure(m claim.Measure) {
	c.hosts |= m.Of.Bit()
	switch m.What {
	case claim.Leader, claim.Vote, claim.Follows:
		c.hosts |= sim.Host(m.Min).Bit()
		return
	case claim.Reaches, claim.Match, claim.IsVoter, claim.SeesUpToDate:
		c.hosts |= sim.Host(m.At).Bit()
	default:
		c.addNumber(m.At)
	}
	c.addNumber(m.Min)
	c.addNumber(m.Max)
}
