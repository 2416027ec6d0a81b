package real

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

func inProtobuf(t *testing.T, secret *corev1.Secret) string {
	var b bytes.Buffer
	if err := protobuf.NewSerializer(nil, nil).Encode(secret, &b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestSecretsAreStoredAsKubernetesStoresThem(t *testing.T) {
	for seed := range *objects {
		var secret corev1.Secret
		random := &filler{rand.New(rand.NewPCG(uint64(seed), 3))}
		random.fill(reflect.ValueOf(&secret).Elem(), 0)
		secret.APIVersion, secret.Kind = "v1", "Secret"
		secret.ResourceVersion, secret.StringData = "", nil // An API server stores neither.
		body, err := json.Marshal(&secret)
		if err != nil {
			t.Fatal(err)
		}
		theirs := inProtobuf(t, &secret)

		sent, err := kubeapi.ReadObject(kubeapi.Secrets, string(body), 0)
		if err != nil {
			t.Fatal(err)
		}
		if sent.Stored() != theirs {
			t.Fatalf("seed %d: %s\nis stored as %q\nand by us as %q", seed, body, theirs, sent.Stored())
		}

		read, err := kubeapi.ReadObject(kubeapi.Secrets, theirs, 1)
		if err != nil {
			t.Fatal(err)
		}
		var again corev1.Secret
		if err := json.Unmarshal([]byte(read.Text), &again); err != nil || inProtobuf(t, &again) != theirs {
			t.Fatalf("seed %d: %s\nis read as %s (%v)", seed, body, read.Text, err)
		}
	}
}
