package tr

import (
	"sync"
)

// languages guards the catalog, which the whole process shares. Work in one language can run in parallel.
var languages = struct {
	*sync.Cond
	parsed   map[string]*Catalog // by the text of the PO file
	speakers int
	before   *Catalog
}{Cond: sync.NewCond(&sync.Mutex{}), parsed: map[string]*Catalog{}}

// Shared is Parse, but reads each text only once.
func Shared(po string) (c *Catalog, err error) {
	languages.L.Lock()
	defer languages.L.Unlock()
	c = languages.parsed[po]
	if c == nil {
		c, err = Parse(po)
		languages.parsed[po] = c
	}
	return c, err
}

// Hold selects a catalog until the function that it returns is called. It waits while another one is held.
func Hold(c *Catalog) (done func()) {
	l := &languages
	l.L.Lock()
	defer l.L.Unlock()
	for l.speakers > 0 && Current() != c {
		l.Wait()
	}
	l.speakers++
	if l.speakers == 1 { // The first holder selects the catalog, and the last one restores the previous one.
		l.before = Current()
		Use(c)
	}
	return func() {
		l.L.Lock()
		defer l.L.Unlock()
		l.speakers--
		if l.speakers == 0 {
			Use(l.before)
			l.Broadcast()
		}
	}
}
