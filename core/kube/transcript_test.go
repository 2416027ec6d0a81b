package kube_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// TestTranscripts plays the conversations in testdata with an API server over a store of etcd.
//
//	start | stop | pass TIME        the process; time passes
//	etcd KEY VALUE | etcd says=TEXT another client writes; from now on etcd answers this to all calls ("": it works)
//	etcd ends=TEXT                  likewise, and it ends all watches
//	get /ADDRESS                    what the server answers about itself
//	VERB RESOURCE [NAMESPACE/]NAME [sub=…] [version=…] [match=…] [limit=…] [continue] [labels=…] [fields=…] [uid=…]
//	     [grace=…] [propagation=…] [type=merge|json|apply] [window=N] [bookmarks] [initial=…] [size=N] [show=PATH…]
//
// The verbs are those of requests; under the line stands the body, in which SIZE stands for size=N bytes. A watch gets
// the name that stands for the object; "events NAME" prints what it has brought since. show prints parts of an object
// instead of all of it.
func TestTranscripts(t *testing.T) {
	paths, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(paths) == 0 {
		t.Fatal("no transcripts", err)
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			s := &stage{Cluster: kubetest.New(1), watches: map[string]*kubetest.Stream{}}
			s.Start()
			datadriven.RunTest(t, path, s.play)
		})
	}
}

// stage is what a transcript is played on.
type stage struct {
	*kubetest.Cluster
	watches map[string]*kubetest.Stream
	token   string
}

var verbs = map[string]kubeapi.Verb{"get": kubeapi.Get, "list": kubeapi.List, "watch": kubeapi.Watch,
	"create": kubeapi.Create, "update": kubeapi.Update, "patch": kubeapi.Patch, "delete": kubeapi.Delete}

func (s *stage) play(t *testing.T, d *datadriven.TestData) string {
	switch d.Cmd {
	case "start":
		s.Start()
		return ""
	case "stop":
		s.Server.Stop()
		return ""
	case "pass":
		span, err := sim.ParseTime(d.CmdArgs[0].Key)
		if err != nil {
			t.Fatal(err)
		}
		s.Advance(s.Now + span)
		return ""
	case "etcd":
		if d.HasArg("says") {
			s.Err = strings.ReplaceAll(value(t, d, "says"), "_", " ")
			return ""
		}
		if d.HasArg("ends") {
			s.Fail(strings.ReplaceAll(value(t, d, "ends"), "_", " "))
			return ""
		}
		s.Put(d.CmdArgs[0].Key, d.Input)
		return fmt.Sprintf("revision %d", s.Store.Revision())
	case "events":
		return s.events(d)
	}
	verb, ok := verbs[d.Cmd]
	if !ok {
		t.Fatalf("%s: what is %s?", d.Pos, d.Cmd)
	}
	r := s.request(t, d, verb)
	if verb != kubeapi.Watch {
		return s.answer(d, s.Do(r))
	}
	name := r.Name
	r.Name = ""
	s.watches[name] = s.Watch(r)
	s.Advance(s.Now + 200*sim.Millisecond)
	if a := s.watches[name].Refused; a != nil {
		return s.answer(d, a)
	}
	return s.events(d)
}

func value(t *testing.T, d *datadriven.TestData, key string) string {
	for _, a := range d.CmdArgs {
		if a.Key == key {
			return strings.Join(a.Vals, ",")
		}
	}
	return ""
}

func (s *stage) request(t *testing.T, d *datadriven.TestData, verb kubeapi.Verb) kubeapi.Request {
	resource, ok := kubeapi.ResourceOf(d.CmdArgs[0].Key)
	if strings.HasPrefix(d.CmdArgs[0].Key, "/") {
		return kubeapi.Request{Verb: verb, Name: d.CmdArgs[0].Key}
	}
	if !ok {
		t.Fatalf("%s: what is %s?", d.Pos, d.CmdArgs[0].Key)
	}
	of := func(key string) string { return value(t, d, key) }
	r := kubeapi.Request{Verb: verb, Resource: resource, Sub: of("sub"), Body: d.Input}
	r.Namespace = "default"
	if len(d.CmdArgs) > 1 && len(d.CmdArgs[1].Vals) == 0 {
		r.Name = d.CmdArgs[1].Key
		if namespace, name, ok := strings.Cut(r.Name, "/"); ok {
			r.Namespace, r.Name = namespace, name
		}
	}
	if resource.Names().Cluster {
		r.Namespace = ""
	}
	r.Options = kubeapi.Options{ResourceVersion: of("version"), Match: of("match"), Labels: of("labels"),
		Fields: of("fields"), SendInitialEvents: of("initial"), Bookmarks: d.HasArg("bookmarks")}
	if r.Deletion = (kubeapi.Deletion{Grace: of("grace"), Propagation: of("propagation")}); verb == kubeapi.Delete {
		r.Preconditions = kubeapi.Preconditions{UID: of("uid"), ResourceVersion: of("version")}
	}
	r.PatchType = map[string]kubeapi.PatchType{"merge": kubeapi.MergePatch, "json": kubeapi.JSONPatch,
		"apply": kubeapi.Apply}[of("type")]
	if d.HasArg("continue") {
		r.Continue = s.token
	}
	size := 0
	d.MaybeScanArgs(t, "limit", &r.Limit)
	d.MaybeScanArgs(t, "window", &r.Window)
	d.MaybeScanArgs(t, "size", &size)
	r.Body = strings.Replace(r.Body, "SIZE", strings.Repeat("x", size), 1)
	return r
}

var uids = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

func (s *stage) answer(d *datadriven.TestData, a *kubeapi.Response) string {
	text := fmt.Sprint(a.Code)
	switch {
	case a.Status != nil && a.Status.Success:
		text += strings.TrimRight(" Success "+a.Status.Message, " ")
	case a.Status != nil:
		text += fmt.Sprintf(" %s %s", a.Status.Reason, a.Status.Message)
		if a.Status.RetryAfter != 0 {
			text += fmt.Sprintf(" (again in %d s)", a.Status.RetryAfter)
		}
	case a.Object != nil:
		text += " " + show(d, a.Object)
	default:
		text += fmt.Sprintf(" list at %d", a.List.Version)
		for _, o := range a.List.Items {
			text += "\n" + show(d, o)
		}
		if s.token = a.List.Continue; s.token != "" {
			text += fmt.Sprintf("\nand %d more", a.List.Remaining)
		}
	}
	return uids.ReplaceAllString(text, "UID") + "\n"
}

// show writes an object, or those parts of it that the command names.
func show(d *datadriven.TestData, o *kubeapi.Object) string {
	var parts []string
	for _, a := range d.CmdArgs {
		if a.Key == "show" {
			for _, path := range strings.Split(strings.Join(a.Vals, ","), ",") {
				parts = append(parts, o.JSON().Get(strings.Split(path, ".")...).Compact())
			}
			return fmt.Sprintf("%s@%d %s", o.Name, o.Version, strings.Join(parts, " "))
		}
	}
	return o.JSON().Compact()
}

func (s *stage) events(d *datadriven.TestData) string {
	w := s.watches[d.CmdArgs[len(d.CmdArgs)-1].Key]
	if len(d.CmdArgs) > 1 {
		w = s.watches[d.CmdArgs[1].Key]
	}
	text := ""
	for _, e := range w.Events {
		v := e.JSON(w.Request.Resource)
		text += e.Type.String() + " "
		if e.Object != nil {
			text += fmt.Sprintf("%s@%d\n", e.Object.Name, e.Object.Version)
		} else {
			text += uids.ReplaceAllString(v.Get("object").Without("kind").Without("apiVersion").Compact(), "UID") + "\n"
		}
	}
	if w.Events = nil; w.Ended {
		text += "over\n"
	}
	return text
}
