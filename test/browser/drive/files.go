package drive

// Drop drags a file from outside to a place and lets it go there.
func (p *Page) Drop(at Point, file string) {
	p.t.Helper()
	p.do(p.tab.drop(at, file))
}

// Choose clicks on what opens the browser's file chooser, and chooses a file there.
func (p *Page) Choose(selector, text, file string) {
	p.t.Helper()
	p.do(p.tab.choose(file, func() { p.ClickText(selector, text) }))
}

// WaitInFrame is Wait for a script in the page's first frame, wherever that comes from.
func (p *Page) WaitInFrame(what, script string) {
	p.t.Helper()
	var err error
	if !p.advanceUntil(patience, func() bool {
		var held []byte
		held, err = p.tab.frame("Boolean("+script+")", patience)
		return string(held) == "true"
	}) {
		p.t.Fatalf("waited for %s in the frame: %v", what, err)
	}
}
