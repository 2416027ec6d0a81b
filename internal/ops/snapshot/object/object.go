// Package object makes a stored value readable. Of Kubernetes' protobuf it knows only what is the same for all types,
// and the data of ConfigMaps and Secrets.
package object

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot/proto"
)

// Format is how a value is encoded.
type Format int

// The formats.
const (
	Binary Format = iota
	Text
	JSON
	Protobuf
	Encrypted
)

// Pair is a named value. Neither part has been escaped.
type Pair struct{ Name, Value string }

// Object is what could be made of a value.
type Object struct {
	Format           Format
	APIVersion, Kind string
	Manager          string // the field manager with the latest timestamp
	ManagedAt        int64  // that timestamp, in Unix seconds; not positive if there is none
	Provider         string // that encrypted it, such as aescbc or kms

	// IsSecret means that the value, Data and Annotations are confidential. `kubectl apply` copies the data into an
	// annotation.
	IsSecret bool

	Metadata, Labels, Annotations, Data []Pair // only for Protobuf
	Omitted                             int    // pairs beyond the limit
}

const (
	encryptedPrefix = "k8s:enc:"
	protobufPrefix  = "k8s\x00"
	maxPairs        = 500

	maxProviderEnd = 32 // how far into an encrypted value its provider's name is looked for
	maxManagers    = 64 // that are read from JSON
)

// IsEncrypted reports whether Kubernetes has encrypted a value.
func IsEncrypted(value []byte) bool { return bytes.HasPrefix(value, []byte(encryptedPrefix)) }

// IsKubernetes reports whether a value is in an encoding that only Kubernetes uses.
func IsKubernetes(value []byte) bool {
	return bytes.HasPrefix(value, []byte(protobufPrefix)) || IsEncrypted(value)
}

// addManager takes note of an entry in managedFields. Its time is in seconds, so several can be the latest.
func (o *Object) addManager(name string, at int64) {
	const longest = 300
	if at > o.ManagedAt || o.Manager == "" {
		o.Manager, o.ManagedAt = name, at
	} else if at == o.ManagedAt && len(o.Manager) < longest && !slices.Contains(strings.Split(o.Manager, " or "), name) {
		o.Manager += " or " + name
	}
}

// Decode reads the value of a key.
func Decode(key string, value []byte) Object {
	var o Object
	switch envelope, isProtobuf := bytes.CutPrefix(value, []byte(protobufPrefix)); {
	case IsEncrypted(value):
		provider, _, _ := bytes.Cut(value[len(encryptedPrefix):min(len(value), maxProviderEnd)], []byte(":"))
		return Object{Format: Encrypted, Provider: string(provider)}
	case isProtobuf && proto.Each(envelope, func(proto.Field) {}):
		o.readProtobuf(envelope)
	case IsText(string(value)):
		o.readText(value)
	}
	o.IsSecret = o.Kind == "Secret" || o.Kind == "" && strings.Contains(key, "/secrets/")
	return o
}

func (o *Object) readText(value []byte) {
	o.Format = Text
	if !bytes.ContainsAny(value, "{[") || !json.Valid(value) {
		return
	}
	var parsed struct {
		APIVersion, Kind string
		Metadata         struct {
			ManagedFields [maxManagers]struct{ Manager, Time string }
		}
	}
	_ = json.Unmarshal(value, &parsed) // Other programs' JSON has other fields.
	o.Format = JSON
	if parsed.APIVersion != "" {
		o.APIVersion, o.Kind = parsed.APIVersion, parsed.Kind
	}
	for _, m := range parsed.Metadata.ManagedFields {
		if at, _ := time.Parse(time.RFC3339, m.Time); m.Manager != "" { // The time is optional.
			o.addManager(m.Manager, at.Unix())
		}
	}
}

func (o *Object) add(list *[]Pair, name, value string) {
	if len(*list) == maxPairs {
		o.Omitted++
	} else if value != "" || list != &o.Metadata {
		*list = append(*list, Pair{name, value})
	}
}

// The field numbers of Kubernetes' generated.proto files, by message.
const (
	unknownTypeMeta, unknownRaw             = 1, 2
	typeAPIVersion, typeKind                = 1, 2
	objectMetadata, objectData              = 1, 2
	secretType, configMapBinaryData         = 3, 3
	entryKey, entryValue                    = 1, 2
	timeSeconds                             = 1
	ownerKind, ownerName                    = 1, 3
	managedFieldsManager, managedFieldsTime = 1, 4
)

// The field numbers of an object's metadata.
const (
	metaName          = 1
	metaNamespace     = 3
	metaUID           = 5
	metaCreated       = 8
	metaDeleted       = 9
	metaLabels        = 11
	metaAnnotations   = 12
	metaOwners        = 13
	metaFinalizers    = 14
	metaManagedFields = 17
)

// readProtobuf reads a runtime.Unknown.
func (o *Object) readProtobuf(envelope []byte) {
	typeMeta := proto.Get(envelope, unknownTypeMeta).Bytes
	o.Format, o.APIVersion, o.Kind = Protobuf, proto.Text(typeMeta, typeAPIVersion), proto.Text(typeMeta, typeKind)
	proto.Each(proto.Get(envelope, unknownRaw).Bytes, func(f proto.Field) {
		switch {
		case f.Number == objectMetadata:
			o.readMetadata(f.Bytes)
		case o.Kind == "Secret" && f.Number == secretType:
			o.add(&o.Metadata, "type", string(f.Bytes))
		case o.hasData() && (f.Number == objectData || f.Number == configMapBinaryData):
			o.add(&o.Data, proto.Text(f.Bytes, entryKey), proto.Text(f.Bytes, entryValue))
		}
	})
}

// hasData reports whether the object is of a type whose content is decoded.
func (o *Object) hasData() bool {
	return o.APIVersion == "v1" && (o.Kind == "Secret" || o.Kind == "ConfigMap")
}

var metadataNames = map[int]string{metaName: "name", metaNamespace: "namespace", metaUID: "uid",
	metaCreated: "creationTimestamp", metaDeleted: "deletionTimestamp", metaFinalizers: "finalizer"}

func (o *Object) readMetadata(metadata []byte) {
	proto.Each(metadata, func(f proto.Field) {
		switch f.Number {
		case metaName, metaNamespace, metaUID, metaFinalizers:
			o.add(&o.Metadata, metadataNames[f.Number], string(f.Bytes))
		case metaCreated, metaDeleted:
			if seconds := proto.Get(f.Bytes, timeSeconds).Int; seconds != 0 {
				o.add(&o.Metadata, metadataNames[f.Number], time.Unix(seconds, 0).UTC().Format(time.RFC3339))
			}
		case metaLabels:
			o.add(&o.Labels, proto.Text(f.Bytes, entryKey), proto.Text(f.Bytes, entryValue))
		case metaAnnotations:
			o.add(&o.Annotations, proto.Text(f.Bytes, entryKey), proto.Text(f.Bytes, entryValue))
		case metaOwners:
			o.add(&o.Metadata, "owner", proto.Text(f.Bytes, ownerKind)+"/"+proto.Text(f.Bytes, ownerName))
		case metaManagedFields:
			at := proto.Get(f.Bytes, managedFieldsTime).Bytes
			o.addManager(proto.Text(f.Bytes, managedFieldsManager), proto.Get(at, timeSeconds).Int)
		}
	})
}
