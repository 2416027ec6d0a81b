package browser

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var views = []string{"quorum", "keys", "watches", "disk", "latency", "kubernetes", "sequence", "metrics", "raft",
	"certificates", "access", "cluster"}

// busyRun gives every view something to show.
const busyRun = "#v=1&members=3&clients=3&preset=article&seed=8&a=1000000+apiserver+add;" +
	"2000000+controller+add+controller-manager+--client+c2;2100000+controller+add+scheduler+--client+c2;" +
	"2200000+controller+add+kubelet+--nodes+node1,node2+--client+c3;3000000+watch+color;" +
	"5000000+kubectl+create+deployment+web+--image%3Dnginx;7000000+put+color+red;7500000+put+color+blue&t=8000000"

// illegible lists the texts that are smaller than 12 px, cut off, or on top of each other. A text's box is reduced to
// the height of its letters, because the boxes of adjacent lines overlap.
const illegible = `(() => {
	const wrong = [], lines = [];
	const walker = document.createTreeWalker(document.getElementById('page'), NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const node = walker.currentNode, e = node.parentElement, text = node.data.trim();
		if (!text || e.closest('.sr, .skip, title') || getComputedStyle(e).clipPath !== 'none' ||
			!e.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
			continue;
		const size = parseFloat(getComputedStyle(e).fontSize) * (e.getScreenCTM?.().a ?? 1);
		if (size < 11.95) wrong.push(size.toFixed(1) + ' px: ' + text);
		const range = new Range();
		range.selectNodeContents(node);
		for (const r of range.getClientRects()) {
			const middle = r.top + r.height / 2;
			const line = { text, left: r.left, right: r.right, top: middle - 0.4 * size, bottom: middle + 0.4 * size };
			let seen = true;
			for (let p = e; p; p = p.parentElement) {
				const { overflowX, overflowY } = getComputedStyle(p), box = p.getBoundingClientRect();
				const beyond = line.top < box.top - 1 || line.bottom > box.bottom + 1;
				if (overflowY === 'auto' && beyond) seen = false;
				if (seen && overflowX !== 'visible' && (line.left < box.left - 1 || line.right > box.right + 1 || beyond))
					wrong.push('cut off: ' + text);
			}
			if (seen) lines.push(line);
		}
	}
	lines.forEach((a, i) => lines.slice(0, i).forEach((b) => {
		if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom && b.top < a.bottom)
			wrong.push(a.text + ' overlaps ' + b.text);
	}));
	return wrong;
})()`

func TestEveryTextIsLegible(t *testing.T) {
	t.Parallel()
	for _, size := range []drive.Size{{W: 1440, H: 900}, {W: 1280, H: 720}, {W: 700, H: 800}, {W: 390, H: 844}} {
		t.Run(fmt.Sprintf("%dx%d", size.W, size.H), func(t *testing.T) {
			s := open(t, "", drive.Setting{Size: size, Phone: size.W < 400, ReducedMotion: true})
			drive.Eval[bool](s.Page, "document.fonts.ready.then(() => true)")
			check := func(state string) {
				for _, id := range views {
					s.wants("panel " + id)
					s.See("#app[data-view="+id+"]", "")
					s.Settle()
					for _, wrong := range drive.Eval[[]string](s.Page, illegible) {
						t.Errorf("%s, %s: %s", id, state, wrong)
					}
				}
			}
			check("at first")
			s.wants("open " + busyRun)
			s.See("#transport .time", "8.000")
			check("in a busy run")
		})
	}
}
