// Package proto reads the fields of a protobuf message without its schema.
package proto

import "google.golang.org/protobuf/encoding/protowire"

// Field is a field of a message. A string or a nested message is in Bytes, and an integer in Int.
type Field struct {
	Number int
	Int    int64
	Bytes  []byte
}

// Each visits the fields of a message, and reports whether it is well formed.
func Each(message []byte, visit func(Field)) bool {
	for len(message) > 0 {
		number, kind, n := protowire.ConsumeTag(message)
		if n < 0 {
			return false
		}
		f := Field{Number: int(number)}
		message = message[n:]
		switch kind {
		case protowire.VarintType:
			var v uint64
			v, n = protowire.ConsumeVarint(message)
			f.Int = int64(v)
		case protowire.BytesType:
			f.Bytes, n = protowire.ConsumeBytes(message)
		case protowire.Fixed32Type, protowire.Fixed64Type:
			n = protowire.ConsumeFieldValue(number, kind, message)
		default: // Neither etcd nor Kubernetes uses groups.
			return false
		}
		if n < 0 {
			return false
		}
		message = message[n:]
		visit(f)
	}
	return true
}

// Get returns the last field with a number, or the zero Field.
func Get(message []byte, number int) (found Field) {
	Each(message, func(f Field) {
		if f.Number == number {
			found = f
		}
	})
	return found
}

// Text returns a string field.
func Text(message []byte, number int) string { return string(Get(message, number).Bytes) }
