// Package tables renders the detail tables that open beside a view.
package tables

import (
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// selected returns what the Why card is explaining.
func selected(f *wire.Frame) wire.Selection {
	if f.Why == nil {
		return wire.Selection{}
	}
	return f.Why.Subject
}

// explainLink returns a name that opens its Why card.
func explainLink(s wire.Selection, parts ...any) h.Node {
	return h.Button(action.Explain{Selection: s}, append(parts, h.Class("link"))...)
}

// toolbar returns the facts and buttons above a table.
func toolbar(parts ...any) h.Node {
	return h.El("div", append(parts, h.Key("facts"), h.Class("facts"))...)
}

func pill(tone wire.Tone, words string) h.Node {
	return h.El("span", h.Class("pill "+tone.String()), words)
}

func td(parts ...any) h.Node { return h.El("td", parts...) }

func numeric(parts ...any) h.Node { return td(append(parts, h.Class("n"))...) }

func code(parts ...any) h.Node { return td(append(parts, h.Class("m"))...) }

// number leaves a cell empty for 0, which means that there is no number yet.
func number(n int64) h.Node { return numeric(h.If(n != 0, text.Decimal(n))) }

// aside returns a second line in a cell, or nothing.
func aside(class, words string) any { return h.If(words != "", h.El("div", h.Class(class), words)) }

func more(n int) any { return h.If(n > 0, widget.Note(h.Key("more"), tr.T("%d more", n))) }

var signs = map[wire.Tone]string{wire.Good: "✓ ", wire.Bad: "✕ "}
