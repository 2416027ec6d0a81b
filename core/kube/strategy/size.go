package strategy

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Size returns how many bytes an object has that Kubernetes writes: four letters, and a message that has the kind, the
// object and two empty texts (apimachinery runtime.Unknown).
func Size(o *kubeapi.Object) int { return size(o, parse(o)) }

func parse(o *kubeapi.Object) json.Value {
	v, _ := json.Parse(o.Text) // it was JSON when the object was read
	return v
}

func size(o *kubeapi.Object, v json.Value) int {
	if table[o.Resource].json {
		return len(v.Compact()) + len("\n")
	}
	const letters, texts = 4, 4
	kind := o.Resource.Names().Kind
	about := pb.NestedSize(len(o.Resource.APIVersion())) + pb.NestedSize(len(kind))
	fields := strings.TrimPrefix(types[kind], "kind apiVersion")
	return letters + pb.NestedSize(about) + pb.NestedSize(messageSize(v, fields)) + texts
}

// messageSize returns the size of an object in protobuf. Other than in JSON, fields that are empty are written.
func messageSize(v json.Value, fields string) int {
	size, outer, key := 0, 0, 1
	for field := range strings.FieldsSeq(fields) {
		switch field {
		case "+":
			key = 2
		case "(":
			outer, size = size, 0
		case ")":
			size, key = outer+pb.NestedSize(size), 1
		default:
			name, holds, _ := strings.Cut(field, ":")
			name, optional := strings.CutSuffix(name, "?")
			if x := v.Get(name); !optional || x.Kind != json.IsNull {
				size += fieldSize(x, holds, key)
			}
		}
	}
	return size
}

// fieldSize returns the size of a field whose number takes so many bytes.
func fieldSize(v json.Value, holds string, key int) int {
	number, _ := v.Number()
	size := len(v.Text)
	switch fields := types[holds]; {
	case fields != "":
		size = messageSize(v, fields)
	case holds == "b":
		return key + 1
	case holds == "i", holds == "l":
		return key + int(pb.Size(uint64(number)))
	case holds == "y":
		size = decodedLen(v.Text)
	case holds == "q":
		size = pb.NestedSize(size)
	case holds == "o": // which of the two it is, the number and the text
		if v.Kind != json.IsString {
			size = 0
		}
		size = pb.NumberSize(1) + 1 + int(pb.Size(uint64(number))) + pb.NestedSize(size)
	case holds == "t" && size > 0: // seconds since 1970, which take five bytes until 3058, and nanoseconds
		at, _ := kubeapi.Instant(v.Text)
		size = 1 + 5 + 1 + int(pb.Size(uint64(max(at, 0)%sim.Second)*1000))
	case holds == "*":
		size = len(v.Compact()) // about
	case strings.HasPrefix(holds, "-"):
		size = 0
		for _, x := range v.List {
			size += fieldSize(x, holds[1:], key)
		}
		return size
	case strings.HasPrefix(holds, "%"):
		size = 0
		for i, x := range v.List {
			size += key - 1 + pb.NestedSize(pb.NestedSize(len(v.Keys[i]))+fieldSize(x, holds[1:], 1))
		}
		return size
	}
	return key - 1 + pb.NestedSize(size)
}

// Stored returns how many bytes Kubernetes stores for an object together with its managedFields, which here only
// those have that kubectl has written. They are taken to be of one manager, or two if somebody reports a status.
func Stored(o *kubeapi.Object) int {
	v := parse(o).Without("metadata", "managedFields")
	status, entry := v.Get("status"), entryBytes+len(o.Type().APIVersion())
	n := size(o, v) + entry + owned(v) - owned(status) - nobodys
	if len(status.List) > initial {
		n += entry + owned(status)
	}
	return n
}

const (
	entryBytes = 60  // of an entry of managedFields beside the fields: the manager, the time and what else it says
	nobodys    = 110 // of the names of fields that have no manager: kind, name, uid and the like
	initial    = 2   // fields that a status may have when an object is created
)

// owned returns how long a set of fields is: {"f:data":{".":{},"f:colour":{}}} (structured-merge-diff,
// fieldpath/serialize.go).
func owned(v json.Value) int {
	size := len("{}")
	for i, name := range v.Keys {
		size += len(`"f:":,`) + len(name)
		switch by := kubeapi.MergeKeyOf(name, v.List[i]); {
		case by != "":
			size += len(`{".":{}}`)
			for _, e := range v.List[i].List {
				size += len(`"k:{\"\":\"\"}":".":{},,`) + len(by) + len(e.Get(by).Text) + owned(e)
			}
		case name == "selector":
			size += len("{}")
		default:
			size += owned(v.List[i])
		}
	}
	return size
}
