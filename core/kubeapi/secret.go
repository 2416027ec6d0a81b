package kubeapi

import (
	"encoding/base64"
	"errors"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Other objects are stored as JSON, so that people can read them. A Secret is stored as the real API server stores it,
// in protobuf, because the base64 of its JSON would make a password look protected when it is not.
//
// Reference: k8s.io/api core/v1/generated.proto, and k8s.io/apimachinery pkg/runtime/serializer/protobuf.

// ProtobufPrefix starts the binary values that an API server writes.
const ProtobufPrefix = "k8s\x00"

var errProtobuf = errors.New("proto: illegal wire format")

// protoField is a field of a protobuf message, and the member of a JSON object that it stands for.
type protoField struct {
	number   int
	name     string
	holds    protoKind
	fields   []protoField // of a message
	optional bool         // a pointer in Go. The other fields are written even if they are empty.
}

type protoKind uint8

const (
	protoText protoKind = iota
	protoNumber
	protoBool
	protoTime
	protoRawJSON // a message whose only field holds JSON
	protoMessage
	protoTexts
	protoMessages
	protoTextMap
	protoBytesMap // its values are in base64 in JSON
)

// The fields of each message are in the order of their numbers.
var (
	secretFields = []protoField{
		{number: 1, name: "metadata", holds: protoMessage, fields: metadataFields},
		{number: 2, name: "data", holds: protoBytesMap},
		{number: 3, name: "type"},
		{number: 5, name: "immutable", holds: protoBool, optional: true},
	}
	metadataFields = []protoField{
		{number: 1, name: "name"},
		{number: 2, name: "generateName"},
		{number: 3, name: "namespace"},
		{number: 4, name: "selfLink"},
		{number: 5, name: "uid"},
		{number: 6, name: "resourceVersion"},
		{number: 7, name: "generation", holds: protoNumber},
		{number: 8, name: "creationTimestamp", holds: protoTime},
		{number: 9, name: "deletionTimestamp", holds: protoTime, optional: true},
		{number: 10, name: "deletionGracePeriodSeconds", holds: protoNumber, optional: true},
		{number: 11, name: "labels", holds: protoTextMap},
		{number: 12, name: "annotations", holds: protoTextMap},
		{number: 13, name: "ownerReferences", holds: protoMessages, fields: ownerFields},
		{number: 14, name: "finalizers", holds: protoTexts},
		{number: 17, name: "managedFields", holds: protoMessages, fields: managerFields},
	}
	ownerFields = []protoField{
		{number: 1, name: "kind"},
		{number: 3, name: "name"},
		{number: 4, name: "uid"},
		{number: 5, name: "apiVersion"},
		{number: 6, name: "controller", holds: protoBool, optional: true},
		{number: 7, name: "blockOwnerDeletion", holds: protoBool, optional: true},
	}
	managerFields = []protoField{
		{number: 1, name: "manager"},
		{number: 2, name: "operation"},
		{number: 3, name: "apiVersion"},
		{number: 4, name: "time", holds: protoTime, optional: true},
		{number: 6, name: "fieldsType"},
		{number: 7, name: "fieldsV1", holds: protoRawJSON, optional: true},
		{number: 8, name: "subresource"},
	}
)

// secretEnvelope begins a stored Secret: the prefix, and the type in the runtime.Unknown that wraps the object.
const secretEnvelope = ProtobufPrefix + "\n\x0c\n\x02v1\x12\x06Secret"

// The other fields of runtime.Unknown.
const (
	rawField             = 2
	contentEncodingField = 3
	contentTypeField     = 4
)

func encodeSecret(secret json.Value) string {
	b := pb.AppendBytes([]byte(secretEnvelope), rawField, encodeMessage(secret, secretFields))
	b = pb.AppendBytes(b, contentEncodingField, "")
	return string(pb.AppendBytes(b, contentTypeField, ""))
}

func encodeMessage(object json.Value, fields []protoField) (b []byte) {
	for _, f := range fields {
		if v := object.Get(f.name); v.Kind != json.IsNull || !f.optional {
			b = f.append(b, v)
		}
	}
	return b
}

func (f protoField) append(b []byte, v json.Value) []byte {
	switch f.holds {
	case protoText:
		return pb.AppendBytes(b, f.number, v.Text)
	case protoNumber, protoBool:
		n, _ := v.Number()
		if v.Kind == json.IsTrue {
			n = 1
		}
		return pb.AppendNumber(b, f.number, uint64(n))
	case protoTime:
		var timestamp []byte
		if at, ok := Instant(v.Text); ok {
			timestamp = pb.AppendNumber(nil, 1, uint64(int64(at/sim.Second)+sim.Epoch))
			timestamp = pb.AppendNumber(timestamp, 2, 0) // JSON has no nanoseconds.
		}
		return pb.AppendBytes(b, f.number, timestamp)
	case protoRawJSON:
		return pb.AppendBytes(b, f.number, pb.AppendBytes(nil, 1, v.Compact()))
	case protoMessage:
		return pb.AppendBytes(b, f.number, encodeMessage(v, f.fields))
	case protoTexts:
		for _, item := range v.List {
			b = pb.AppendBytes(b, f.number, item.Text)
		}
	case protoMessages:
		for _, item := range v.List {
			b = pb.AppendBytes(b, f.number, encodeMessage(item, f.fields))
		}
	case protoTextMap, protoBytesMap:
		sorted := v.Sorted()
		for i, key := range sorted.Keys {
			value := []byte(sorted.List[i].Text)
			if f.holds == protoBytesMap {
				value, _ = base64.StdEncoding.DecodeString(sorted.List[i].Text) // The API server has validated it.
			}
			b = pb.AppendBytes(b, f.number, pb.AppendBytes(pb.AppendBytes(nil, 1, key), 2, value))
		}
	}
	return b
}

// decodeSecret returns a stored Secret as JSON.
func decodeSecret(stored string) (json.Value, error) {
	var d protoDecoder
	raw := d.first([]byte(strings.TrimPrefix(stored, ProtobufPrefix)), rawField)
	secret := d.message(json.Filled(`{"kind":"Secret","apiVersion":"v1"}`), raw.Bytes, secretFields)
	if d.failed || !strings.HasPrefix(stored, secretEnvelope) {
		return json.Value{}, errProtobuf
	}
	return secret, nil
}

// protoDecoder remembers whether it has met bytes that are no message. etcd has other clients too.
type protoDecoder struct{ failed bool }

// all returns the occurrences of a field in a message.
func (d *protoDecoder) all(message []byte, number int) (found []pb.Field) {
	for len(message) > 0 {
		f, rest, ok := pb.Next(message)
		if !ok {
			d.failed = true
			return nil
		}
		if f.Field == number {
			found = append(found, f)
		}
		message = rest
	}
	return found
}

func (d *protoDecoder) first(message []byte, number int) pb.Field {
	if found := d.all(message, number); found != nil {
		return found[0]
	}
	return pb.Field{}
}

// message adds the fields of a message to an object, apart from the empty ones that JSON leaves out.
func (d *protoDecoder) message(object json.Value, message []byte, fields []protoField) json.Value {
	for _, f := range fields {
		found := d.all(message, f.number)
		isRepeated := f.holds >= protoTexts
		if found == nil || found[0].Number == 0 && !f.optional && !isRepeated {
			continue
		}
		object = object.With(d.value(f, found), f.name)
	}
	return object
}

func (d *protoDecoder) value(f protoField, found []pb.Field) json.Value {
	first := found[0]
	switch f.holds {
	case protoText:
		return json.String(string(first.Bytes))
	case protoNumber:
		return json.Int(int64(first.Number))
	case protoBool:
		return json.Bool(first.Number != 0)
	case protoTime:
		seconds := int64(d.first(first.Bytes, 1).Number)
		return json.String(Timestamp(sim.Time(seconds-sim.Epoch) * sim.Second))
	case protoRawJSON:
		v, err := json.Parse(string(d.first(first.Bytes, 1).Bytes))
		d.failed = d.failed || err != nil
		return v
	case protoMessage:
		return d.message(json.Object(nil), first.Bytes, f.fields)
	case protoTextMap, protoBytesMap:
		return d.entries(found, f.holds == protoBytesMap)
	}

	list := json.Array()
	for _, item := range found {
		if f.holds == protoTexts {
			list.List = append(list.List, json.String(string(item.Bytes)))
		} else {
			list.List = append(list.List, d.message(json.Object(nil), item.Bytes, f.fields))
		}
	}
	return list
}

func (d *protoDecoder) entries(found []pb.Field, isBinary bool) json.Value {
	object := json.Object(nil)
	for _, entry := range found {
		value := d.first(entry.Bytes, 2).Bytes
		text := string(value)
		if isBinary {
			text = base64.StdEncoding.EncodeToString(value)
		}
		object.Keys = append(object.Keys, string(d.first(entry.Bytes, 1).Bytes))
		object.List = append(object.List, json.String(text))
	}
	return object
}
