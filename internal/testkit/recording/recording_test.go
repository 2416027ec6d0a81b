package recording

import (
	"slices"
	"testing"
)

func TestReadWrite(t *testing.T) {
	const text = `# what a pod is

$ kubectl create -f -
< kind: Pod
<
< metadata: {name: web}
: POST /api/v1/namespaces/default/pods {"kind":"Pod"}
= 201 {"kind":"Pod"}
> pod/web created
$ kubectl get pods -w &
: GET /api/v1/pods?watch=true
= 200 
~ {"type":"ADDED"}
~ {"type":"DELETED"}
> web\
! error: it ends
x 1
`
	list, err := Read(text)
	if err != nil || len(list) != 2 || list[1].Stdout != "web" || len(list[1].Exchanges[0].Events) != 2 {
		t.Fatalf("%+v, %v", list, err)
	}
	if again := Write(list); again != text {
		t.Errorf("written again it is\n%s", again)
	}
	for _, wrong := range []string{"> text", "$ kubectl\n= 200 x", "$ kubectl\nx y", "$ kubectl\n?"} {
		if _, err := Read(wrong); err == nil {
			t.Errorf("%q is read", wrong)
		}
	}
}

func TestArgs(t *testing.T) {
	got := Args(`patch pod web -p '{"a": "é"}'  "" x="a b"`)
	if want := []string{"patch", "pod", "web", "-p", `{"a": "é"}`, "", "x=a b"}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}
