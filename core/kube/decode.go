package kube

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/text"
)

// Reading what is stored in etcd. It may be anything, because etcd has other clients too
// (etcd3/corrupt_obj_deleter.go).

const encryptedPrefix = "k8s:enc:"

// decode returns the object in a value, or the decoder's error.
func decode(of kubeapi.Type, kv *mvcc.KeyValue) (o *kubeapi.Object, wrong string) {
	o, err := of.Read(kv.Value, kv.ModRevision)
	trimmed := strings.TrimSpace(kv.Value)
	isProtobuf := of.Resource == kubeapi.Secrets && strings.HasPrefix(kv.Value, kubeapi.ProtobufPrefix)
	if err != nil && isProtobuf {
		return nil, err.Error()
	}
	if err == nil && (isProtobuf || strings.HasPrefix(trimmed, "{") || trimmed == "null") {
		o.Astray = o.Key() != kv.Key
		return o, ""
	}
	const noKind = "couldn't get version/kind; json parse error: "
	value, kind := strings.TrimSpace(filler.Expand(kv.Value)), "string" // YAML reads plain text as a string
	switch syntax, _ := gojson.Check(value); {
	case strings.HasPrefix(value, encryptedPrefix):
		return nil, "identity transformer tried to read encrypted data"
	case strings.HasPrefix(value, "{"):
		return nil, noKind + syntaxError(value, err)
	case syntax != "" || value[0] == '"':
	case value[0] == '[':
		kind = "array"
	case value == "true" || value == "false":
		kind = "bool"
	default:
		kind = "number"
	}
	return nil, noKind + "json: cannot unmarshal " + kind + ` into Go value of type struct { APIVersion string ` +
		`"json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`
}

// undecodable adds the revision to the decoder's error.
func undecodable(kv *mvcc.KeyValue, wrong string) string {
	if strings.HasPrefix(kv.Value, encryptedPrefix) {
		return "data from the storage is not transformable revision=0: " + wrong
	}
	return "object not decodable revision=" + text.Decimal(kv.ModRevision) + ": " + wrong
}

func corruptObject(key string, kv *mvcc.KeyValue, wrong string) string {
	return "StorageError: corrupt object, Code: 7, Key: " + key + ", ResourceVersion: 0, AdditionalErrorMsg: " +
		undecodable(kv, wrong)
}

// decodeOne is decode for a request about one object. Its error has the key without etcd's prefix, except in an update,
// whose error has none.
func decodeOne(of kubeapi.Type, kv *mvcc.KeyValue, updates bool) (*kubeapi.Object, *kubeapi.Status) {
	o, wrong := decode(of, kv)
	switch {
	case wrong == "":
		return o, nil
	case updates:
		return nil, strategy.Internal(undecodable(kv, wrong))
	}
	return nil, internal("Internal error occurred: " + corruptObject(strings.TrimPrefix(kv.Key, "/registry"), kv, wrong))
}

// decodeListed is decode for the first value in what is left of a list's page. Its error counts the other bad ones.
func decodeListed(of kubeapi.Type, page []mvcc.KeyValue) (*kubeapi.Object, *kubeapi.Status) {
	o, wrong := decode(of, &page[0])
	if wrong == "" {
		return o, nil
	}
	const errorsMost = 100
	message := "failed to read one or more " + of.String() + " from the storage: " +
		corruptObject(page[0].Key, &page[0], wrong)
	var more int64
	for i := 1; i < len(page) && more+1 < errorsMost; i++ {
		if _, bad := decode(of, &page[i]); bad != "" {
			more++
		}
	}
	if more > 0 {
		message += " (and " + text.Decimal(more) + " more)"
	}
	return nil, &kubeapi.Status{Code: 500, Reason: kubeapi.StoreReadError, Message: message}
}
