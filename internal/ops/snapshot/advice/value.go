package advice

import (
	"encoding/hex"
	"time"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
)

// Value is a revision of a key, escaped and ready to be shown.
type Value struct {
	Fields []object.Pair // short, such as the kind and the labels
	Blocks []Block
	Notes  []msg.Text

	IsSecret   bool // Blocks is empty unless it was revealed
	NeedsAuger bool
}

// Block is a long part of a value, or the whole value if it has no name.
type Block struct {
	Name, Value string
	IsExact     bool // nothing was escaped or left out, so it is safe to copy
}

// Auger is the address of etcd's tool for decoding Kubernetes' protobuf.
const Auger = "https://github.com/etcd-io/auger"

// Show prepares a revision.
func Show(r snapshot.Record, reveal bool) Value {
	if r.Deleted {
		return Value{Notes: []msg.Text{msg.New("The key was deleted at this revision.")}}
	}
	o := object.Decode(string(r.Key), r.Value)
	v := Value{IsSecret: o.IsSecret, NeedsAuger: o.Format == object.Protobuf && (reveal || !o.IsSecret)}
	field := func(name, value string) {
		if value != "" {
			v.Fields = append(v.Fields, object.Pair{Name: name, Value: object.Label(value)})
		}
	}
	field("kind", o.Kind)
	field("apiVersion", o.APIVersion)
	for _, p := range o.Metadata {
		field(p.Name, p.Value)
	}
	field("manager", o.Manager)
	if o.ManagedAt > 0 {
		field("written", time.Unix(o.ManagedAt, 0).UTC().Format(time.RFC3339))
	}
	for _, p := range o.Labels {
		field("label", p.Name+"="+p.Value)
	}
	switch {
	case o.Format == object.Encrypted:
		v.Notes = append(v.Notes, msg.New("This value is encrypted at rest with `%s`. It can only be read with the API "+
			"server's encryption key.", code(o.Provider)))
	case o.IsSecret && !reveal:
		v.Notes = append(v.Notes, msg.New("This is a Secret, so its data and annotations are hidden."))
	case len(r.Value) == 0:
		v.Notes = append(v.Notes, msg.New("The value is empty."))
	case o.Format != object.Protobuf:
		v.block("", string(r.Value))
	default:
		for _, p := range o.Data {
			v.block("data: "+p.Name, p.Value)
		}
		for _, p := range o.Annotations {
			v.block("annotation: "+p.Name, p.Value)
		}
	}
	if o.Omitted > 0 {
		v.Notes = append(v.Notes, msg.Plural(o.Omitted, "%d more entry is not shown.", "%d more entries are not shown.",
			o.Omitted))
	}
	if v.NeedsAuger {
		v.Notes = append(v.Notes, msg.New("To get the whole object as YAML, save the bytes and run "+
			"`auger decode < FILE`."))
	}
	return v
}

func (v *Value) block(name, value string) {
	const maxTextBytes, maxBinaryBytes = 200_000, 1000
	most, format := maxTextBytes, object.EscapeText
	if !object.IsText(value) {
		most, format = maxBinaryBytes, func(s string) string { return hex.Dump([]byte(s)) }
	}
	shown := format(value[:min(len(value), most)])
	if len(value) > most {
		shown += "…"
		v.Notes = append(v.Notes, msg.New("Only the first %s of %s are shown. Save the bytes to get them all.",
			byteSize(int64(most)), byteSize(int64(len(value)))))
	}
	v.Blocks = append(v.Blocks, Block{object.Label(name), shown, shown == value})
}
