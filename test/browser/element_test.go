package browser

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// openBare opens a page of another site that has nothing but some HTML and etcdscope's script.
func openBare(t *testing.T, body string) *drive.Page {
	t.Helper()
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(`<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><body>` + body +
			`<script src="` + site.URL + `etcd-scope.js"></script>`))
	}))
	t.Cleanup(host.Close)
	return chromium.Open(t, host.URL, drive.Setting{Before: figureHelpers})
}

func TestElementTakesProperties(t *testing.T) {
	t.Parallel()
	p := openBare(t, `<etcd-scope id="early"></etcd-scope>
		<script>Object.assign(early, { view: 'keys', script: 'put early 1', speed: '2', autoplay: false })</script>`)
	p.Wait("the figure whose properties were set before it was defined", "says(early, 'early at revision 2')")
	// Vue and React set properties before they insert an element, and Angular afterward.
	drive.Eval[bool](p, `(() => {
		const set = (e, id) => Object.assign(e, { id, view: 'keys', script: 'put ' + id + ' 1', speed: 2, load: 'eager' });
		document.body.append(set(document.createElement('etcd-scope'), 'vue'));
		set(document.body.insertBefore(document.createElement('etcd-scope'), early), 'angular');
		return true })()`)
	p.Wait("the other two", "says(vue, 'vue at revision 2') && says(angular, 'angular at revision 2')")
	if got := drive.Eval[string](p, `Promise.all([early, vue, angular].map(e =>
		e.speed(1).then(() => e.getAttribute('speed') + e.hasAttribute('autoplay')))).then(String)`); got !=
		"2false,2false,2false" {
		t.Errorf("speed and autoplay are %s", got)
	}
	// A framework sets the same values again when it hydrates or renders.
	if got := drive.Eval[string](p, `vue.do('put vue 2').then(() => { vue.script = 'put vue 1'; vue.speed = 2;
		return vue.do('get vue --print-value-only') })`); got != "2" {
		t.Errorf("the figure has started over: the value is %q", got)
	}
}

func TestElementHasAStateWhenItIsReady(t *testing.T) {
	t.Parallel()
	p := openBare(t, `<script>window.states = {}; addEventListener('etcdscope:ready', ({ target }) =>
			target.getState().then(state => { states[target.id] = state && [state.members.length, state.at > 0]; }))</script>
		<etcd-scope id="figure" view="keys" load="eager">put a 1</etcd-scope>
		<etcd-scope id="whole" run="`+three+`" nodes="5" at="500" load="eager"></etcd-scope>`)
	p.Wait("both states", "'figure' in states && 'whole' in states")
	if got := drive.Eval[string](p, "states.figure + ' ' + states.whole"); got != "3,true 5,true" {
		t.Errorf("the members and whether time has passed: %s", got)
	}
}

// A write is lost if its leader crashes before it has left the client, and not if it has played out.
func TestElementGivesACommandWithoutWaiting(t *testing.T) {
	t.Parallel()
	p := openBare(t, `<etcd-scope id="figure" view="cluster" load="eager"></etcd-scope>
		<etcd-scope id="whole" run="`+three+`" at="2s" load="eager"></etcd-scope>`)
	p.Wait("both", "events.filter(e => e.kind === 'ready').length === 2")
	for _, id := range []string{"figure", "whole"} {
		got := drive.Eval[string](p, `(async e => {
			const before = await e.getState(), output = await e.do('put a 1 --endpoints ' + before.leader, { wait: false });
			await e.do('crash ' + before.leader, { wait: false });
			const after = await e.getState();
			await e.seek(after.at + 8000);
			return JSON.stringify([output, after.at - before.at, after.playing, await e.do('get a'), await e.do('put b 2')]);
		})(`+id+")")
		if want := `["",0,false,"","OK"]`; got != want {
			t.Errorf("%s: %s, want %s", id, got, want)
		}
	}
}
