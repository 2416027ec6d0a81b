package console_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// outcome is what a pasted text printed. An error in reading it counts as standard error with exit code -1.
type outcome struct {
	stdout, stderr string
	exit           int
}

// paste gives a text to the console as the page does, and runs until it has ended.
func paste(t *testing.T, w *world.World, text string) (o outcome) {
	t.Helper()
	r, err := shell.Line(text, w.Console().Vars(sim.Client(1)))
	if err != nil {
		return outcome{stderr: err.Error(), exit: -1}
	}
	seen, id := w.Console().Printed().Len(), w.Console().Commands()+1
	if err := w.Do(r.Command); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	for deadline := w.Now() + sim.Minute; w.Now() < deadline; w.Advance(w.Now()+100*sim.Millisecond, 1<<30) {
		for ; seen < w.Console().Printed().Len(); seen++ {
			p := w.Console().Printed().Ref(seen)
			stdout, stderr, exit := p.Text()
			o = outcome{o.stdout + stdout, o.stderr + stderr, exit}
			if p.Done && p.ID == id {
				return o
			}
		}
	}
	t.Fatalf("%s did not end; it printed %+v", text, o)
	return o
}

func wantOutputs(t *testing.T, outputs map[string]string) {
	t.Helper()
	elected := ready(t)
	for text, want := range outputs {
		if got := paste(t, elected.Clone(), text); got.stdout != want || got.exit != 0 {
			t.Errorf("%s\n got %+v\nwant %q", text, got, want)
		}
	}
}

func TestEveryWayToReachEtcdctl(t *testing.T) {
	elected := ready(t)
	for _, way := range []string{
		"kubectl exec etcd-cp-1 -- %s",
		"kubectl -n kube-system exec -it pod/etcd-n2 -c etcd -- %s",
		"kubectl exec etcd-0 -n kube-system -- sh -c 'ETCDCTL_API=3 %s'",
		`kubectl exec -n kube-system "$(kubectl get pods -n kube-system -l component=etcd -o name | head -1)" -- %s`,
		"k3s kubectl exec etcd-server -- /bin/sh -ec '%s'",
		"minikube kubectl -- exec etcd-minikube -- %s",
		"oc exec -n openshift-etcd etcd-master-0 -c etcdctl -- %s",
		"oc rsh -n openshift-etcd $(oc get pods -n openshift-etcd -l app=etcd -o name | tail -1) %s",
		"docker exec -e ETCDCTL_API=3 etcd /usr/local/bin/%s",
		"docker exec $(docker ps -qf name=etcd) %s",
		"docker exec -it $(docker ps | grep k8s_etcd | awk '{print $1}') sh -c '%s'",
		`podman container exec "$(podman ps --filter name=etcd --format '{{.Names}}')" %s`,
		"docker compose exec etcd1 %s",
		"docker run --rm --net host -v /etc/kubernetes:/pki registry.k8s.io/etcd:3.6.4-0 %s",
		"crictl exec $(crictl ps --name etcd -q) %s",
		"crictl exec -it `sudo crictl ps --label io.kubernetes.container.name=etcd --quiet` sh -c '%s'",
		"crictl --runtime-endpoint unix:///run/c.sock exec $(crictl ps -o json | jq -r '.containers[0].id') %s",
	} {
		for _, prefix := range []string{"", "$ ", "sudo ", "root@cp-1:~# sudo -E "} {
			text := prefix + strings.Replace(way, "%s", "etcdctl put /config/color red", 1)
			if got := paste(t, elected.Clone(), text); got != (outcome{stdout: "OK\n"}) {
				t.Errorf("%s: got %+v", text, got)
			}
			if list, err := shell.Script(text); err != nil || len(list) != 1 {
				t.Errorf("%s in a script: %v", text, err)
			} else if _, is := list[0].(script.Do).Command.(script.Shell); !is {
				t.Errorf("%s in a script does not reach the shell", text)
			}
		}
	}
}

func TestASemicolonEndsAKubectlLineInAScript(t *testing.T) {
	list, err := shell.Script("kubectl get pods; # list them")
	if err != nil {
		t.Fatal(err)
	}
	if c, is := list[0].(script.Do).Command.(script.Shell); !is {
		t.Errorf("got %v", c)
	}
}

func TestAContainerBelongsToOneMember(t *testing.T) {
	const ids = "etcdctl member list -w json | jq '.members | sort_by(.name)[].ID'"
	w := ready(t)
	want := paste(t, w, ids).stdout
	for _, endpoints := range []string{"", "--endpoints=http://127.0.0.1:2379"} {
		got := paste(t, w, "for pod in $(kubectl get pods -n kube-system -l component=etcd -o name); do "+
			"kubectl exec -n kube-system $pod -- etcdctl "+endpoints+" endpoint status -w json; done | "+
			"jq '.[].Status.header.member_id'")
		if got.stdout != want || strings.Count(want, "\n") != 3 {
			t.Errorf("the pods answered as %+v, want\n%s", got, want)
		}
	}
	paste(t, w, "crash n1 && true")
	for text, want := range map[string]string{
		"kubectl exec etcd-n1 -- etcdctl version":                       "container not found",
		"kubectl exec etcd-n7 -- etcdctl version":                       `pods "etcd-n7" not found`,
		`kubectl exec "$POD" -- etcdctl version`:                        "must be specified",
		"crictl exec $(crictl ps -q) etcdctl put /color red":            "FATA",
		"oc rsh $POD etcdctl put /color red":                            "not found",
		"docker run $IMAGE etcdctl put /color red":                      "executable file not found",
		"docker exec $(docker ps -aq -f name=etcd-n1) etcdctl version":  "is not running",
		"kubectl exec -n nosuch etcd-n2 -- etcdctl version":             "not found",
		"kubectl exec etcd-n2 -c app -- etcdctl version":                "is not valid for pod",
		"mkdir /backup; etcdctl snapshot save /backup --endpoints n2":   "file exists",
		"etcdctl snapshot save n2.etcd/member/snap/db/b --endpoints n2": "not a directory",
		"mkdir n2.etcd/member/snap/db":                                  "File exists",
		"kubectl exec web-2 -- etcdctl version":                         "is not simulated",
		"docker exec etcd etcdctl version":                              "is not running",
		`crictl exec "$(crictl ps -q)" etcdctl version`:                 "No such container",
		"crictl exec $(crictl ps -a -q) etcdctl version":                "CONTAINER_EXITED",
		"echo red | kubectl exec etcd-n2 -- etcdctl put /color":         "put command needs 1 argument and input",
		"export ETCDCTL_WRITE_OUT=x; etcdctl get a --endpoints n2":      "unsupported output format",
	} {
		if got := paste(t, w.Clone(), text); got.exit <= 0 || !strings.Contains(got.stderr, want) {
			t.Errorf("%s: got %+v, want %q", text, got, want)
		}
	}
	wantOutputs(t, map[string]string{
		"echo -n red | kubectl exec -i etcd-n2 -- etcdctl put /color":                "OK\n",
		"export ETCDCTL_WRITE_OUT=x; kubectl exec etcd-n2 -- etcdctl put /color red": "OK\n",
		"color=red; export size=3; sh -c 'echo $color$size'":                         "3\n",
	})
}

func TestBackupsAreFiles(t *testing.T) {
	const save = "etcdctl snapshot save /srv/b.db >/dev/null 2>&1; "
	wantOutputs(t, map[string]string{
		"[ -f /srv/b.db ] || echo missing":                                                      "missing\n",
		save + "if [ -f /srv/b.db ]; then echo good; else echo lost; fi":                        "good\n",
		save + "test -s /srv//x/../b.db && [[ -e srv/b.db ]] && [ ! -f /srv ] && echo y":        "y\n",
		save + "cd /srv; etcdutl snapshot status ./b.db -w json | jq .totalKey":                 "0\n",
		save + "for f in /srv/*.db /srv/*.gz; do echo $f; done":                                 "/srv/b.db\n/srv/*.gz\n",
		"[ -d /backup ] || mkdir -p /backup/etcd; [ -d /backup ] && echo made":                  "made\n",
		"cd /backup && etcdctl snapshot save b.db &>/dev/null; cd; [ -f ~/backup/b.db ] && pwd": "/\n",
	})
	got := paste(t, ready(t), "for i in {1..65}; do etcdctl snapshot save $i.db >/dev/null || exit; done")
	if got.exit == 0 || !strings.Contains(got.stderr, "more than 64 backups is not simulated") {
		t.Errorf("the 65th backup: exit %d", got.exit)
	}
}

func TestARefusalIsNeverHidden(t *testing.T) {
	elected := ready(t)
	for _, refused := range []string{"etcdctl downgrade cancel", "echo a | grep $flag a", "$program -sh /var/lib/etcd"} {
		for _, context := range []string{
			"%s", "%s 2>/dev/null", "%s 2>&1 | wc -l", "! %s", "%s && etcdctl put /done 1", "x=$(%s)",
			`etcdctl put /done "$(%s)"`, "export x=$(%s; echo a)", "for x in $(%s); do true; done",
			"if %s; then true; else etcdctl put /done 1; fi", "until %s; do etcdctl put /done 1; done",
			"while %s; do true; done", "for x in a b; do %s; etcdctl put /done 1; done", "sh -c '%s; true'",
			"{ %s; true; } | cat", "%s | xargs etcdctl put /done 1", `[ -z "$(%s)" ]`, "etcdctl put /done <<< $(%s)",
		} {
			w, text := elected.Clone(), strings.Replace(context, "%s", refused, 1)
			got := paste(t, w, "export flag=-P program=df; "+text)
			if got.exit != 125 || got.stdout != "" || !strings.HasPrefix(got.stderr, "etcdscope: ") ||
				strings.Count(got.stderr, " is not simulated. ") != 1 {
				t.Errorf("%s: got %+v", text, got)
			}
			if got := paste(t, w, "etcdctl get /done"); got.stdout != "" {
				t.Errorf("%s went on to write", text)
			}
		}
	}
	wantOutputs(t, map[string]string{"etcdctl downgrade cancel || echo $?": "125\n"})
}

func TestAReadinessCheckFailsWithoutQuorum(t *testing.T) {
	w := ready(t)
	const check = "kubectl get pods -n kube-system | grep -q etcd"
	if got := paste(t, w, check); got.exit != 0 {
		t.Errorf("with quorum: %+v", got)
	}
	if got := paste(t, w, "crash n2; crash n3; sleep 3; "+check); got.exit == 0 {
		t.Errorf("without quorum: %+v", got)
	}
}

func TestCommonOneLiners(t *testing.T) {
	const fill = "for key in pods/{a,b,c} secrets/{a,b}; do etcdctl put /registry/$key 12345 >/dev/null; done; "
	const keys = fill + "etcdctl get /registry --prefix --keys-only | "
	wantOutputs(t, map[string]string{
		keys + "awk -F/ 'NF { n[$3]++ } END { for (r in n) print n[r], r }' | sort -k1,1n":          "2 secrets\n3 pods\n",
		keys + "grep . | cut -d/ -f3 | sort | uniq -c | sort -rn | head -1":                         "      3 pods\n",
		fill + "etcdctl get / --prefix -w json | jq '[.kvs[].value | @base64d | length] | add / 5'": "5\n",
		"etcdctl get a -w json | jq -c '.header.revision += 1 | .header | keys_unsorted'": `["cluster_id","member_id",` +
			`"revision","raft_term"]` + "\n",
		"printf '100%' x | grep -c 100":                                       "1\n", // No directive takes x.
		"printf '%2500000s' x | wc -c":                                        "2500000\n",
		`echo 6071132823457310584 | awk '{ printf "%d\n", $1 }'`:              "6071132823457310720\n",
		"docker ps -f name=etcd-n2 --format '{{.Names}}'":                     "k8s_etcd_etcd-n2_kube-system_0\n",
		"kubectl describe pod -n kube-system etcd-n3 | grep -o 'data-dir=.*'": "data-dir=/var/lib/etcd\n",
		"etcd_disk_wal_fsync_duration_seconds_count | grep -c ^etcd":          "3\n",
		"a=$(date +%s); sleep 3; jq -n --argjson a $a 'now - $a | floor'":     "3\n",
	})
}

func TestTheSourceArticlesLinesGetAnAnswer(t *testing.T) {
	elected := ready(t)
	for text, want := range map[string]string{
		"etcd_server_has_leader # Should always be 1":                 "\netcd_server_has_leader 1\n",
		"etcd_disk_backend_commit_duration_seconds # Should be <50ms": "_seconds_bucket{",
		"etcd_no_such_metric": "is not simulated. To list",
		"etcd_":               "# n3\n",
		"apiVersion: v1\nkind: ConfigMap\nmetadata:\nname: config-ref":            "kubectl apply -f -",
		"# too large\n---\napiVersion: v1":                                        "kubectl apply -f -",
		`{"apiVersion": "v1"}`:                                                    "kubectl apply -f -",
		"gcloud container backups describe <backup> \\\n--format=\"table(name)\"": "etcdctl snapshot save",
		"kubectl exec -n kube-system etcd-server -- \\\ndu -sh /var/lib/etcd":     "M\t/var/lib/etcd",
		"PUT key1=A":  "etcdctl put key1 A",
		"WATCH /pods": "etcdctl watch /pods --prefix",
	} {
		if got := paste(t, elected.Clone(), text); !strings.Contains(got.stdout+got.stderr, want) {
			t.Errorf("%s: got %.300v, want %q", text, got, want)
		}
	}
}

func TestGapsDoNotLookLikeEtcdutlsErrors(t *testing.T) {
	w := ready(t)
	paste(t, w, "etcdctl snapshot save b.db")
	for _, text := range []string{
		"etcdutl snapshot restore b.db --name a --initial-advertise-peer-urls http://a:2380 " +
			"--initial-cluster a=http://a:2380,b=http://b:2380,c=http://c:2380,d=http://d:2380",
		"etcdutl snapshot restore b.db --wal-dir /wal",
		"true; etcdutl defrag --data-dir /var/lib/etcd/", "ETCDCTL_DISCOVERY_SRV=example.com etcdctl get /color",
	} {
		if got := paste(t, w.Clone(), text); got.exit != 125 || !strings.HasPrefix(got.stderr, "etcdscope: ") {
			t.Errorf("%s: got %+v", text, got)
		}
	}
}

func TestTheShellDoesNotGuess(t *testing.T) {
	elected := ready(t)
	for _, text := range []string{
		"etcdctl put key$RANDOM 1", "echo $((2**3))", "su - etcd", "echo abc | tr a-c '[x*]'", `echo 'a\b' | read line`,
		"watch -n 1 'kubectl get pods'", "echo a,b | cut --complement -d, -f1", "env -i etcdctl get a", "set -f",
		"echo a 3>/dev/null", "timeout 1 sleep 5", "timeout 1 sh -c 'sleep 5; true'", "echo a | sed 's/a/\\U&/'",
		"find /srv -name '*.db' -delete", "[ -f /etc/kubernetes/pki/etcd/ca.crt -a -d / ]", "docker restart etcd",
		"printf '%17000000s' x | wc -c", "oc project openshift-etcd", "[[ abc =~ ^a(b) ]]",
		"etcdutl migrate --data-dir n1.etcd --target-version 3.5 2>/dev/null",
		"kubectl get pods -n kube-system -l component=kube-apiserver",
		"kubectl create -f - <<< '{apiVersion: v1, kind: Namespace, metadata: {name: shop, " +
			"labels: {pod-security.kubernetes.io/enforce: restricted}}}'",
		"crictl ps --name kube-apiserver", "kubectl exec -it etcd-n1 -- sh", "docker -H other exec etcd etcdctl version",
	} {
		got := paste(t, elected.Clone(), text)
		if got.exit != 125 && got.exit != -1 || !strings.Contains(got.stderr, " is not simulated. ") {
			t.Errorf("%s: got %+v", text, got)
		}
	}
}

func TestACommandThatEndsLateDoesNotChangeTheLogin(t *testing.T) {
	w := ready(t)
	paste(t, w, "ssh n2")
	if err := w.Do(script.Shell{Text: "sleep 1"}); err != nil {
		t.Fatal(err)
	}
	paste(t, w, "exit; ssh n3; sleep 2")
	if err := w.Do(script.Shell{Text: "sleep 1"}); err != nil {
		t.Fatal(err)
	}
	paste(t, w, "exit")
	w.Advance(w.Now()+2*sim.Second, 1<<30)
	if got := paste(t, w, "hostname"); got.stdout != "n1\n" {
		t.Errorf("got %+v", got)
	}
}

func TestOnlySSHChangesTheLogin(t *testing.T) {
	elected := ready(t)
	for _, text := range []string{"read a '!login' <<< 'x 9'",
		"docker exec -e '!login=9' etcd etcdctl lock job hostname"} {
		w := elected.Clone()
		if got := paste(t, w, text).stdout + paste(t, w, "hostname").stdout; strings.Trim(got, "n1\n") != "" {
			t.Errorf("%s: got %q", text, got)
		}
	}
}
