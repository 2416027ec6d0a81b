// Package picturetest describes pictures for golden files.
package picturetest

import (
	"fmt"
	"hash/fnv"
	"io"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
)

// Words returns what a picture says and offers, for a reviewer to read.
func Words(p *picture.Picture) string {
	var labels, offers []string
	for _, s := range p.Shapes {
		for _, e := range s.Body {
			if e.Tag == "text" && e.Text != "" {
				labels = append(labels, e.Text)
			}
		}
	}
	for _, c := range slices.Concat(p.Controls, p.More) {
		offers = append(offers, c.Label)
	}

	var lines []string
	for _, part := range [][2]string{
		{"caption", strings.TrimSpace(p.Caption.Text + " " + p.Caption.Next)},
		{"alternative", p.Text},
		{"labels", strings.Join(labels, " | ")},
		{"controls", strings.Join(offers, " | ")},
	} {
		if part[1] != "" {
			lines = append(lines, part[0]+": "+part[1])
		}
	}
	return strings.Join(lines, "\n")
}

// Layout returns a digest of everything in a picture: its shapes, their colors, and what can be clicked.
func Layout(p *picture.Picture) string {
	sum := fnv.New64a()
	write := func(texts ...string) {
		for _, text := range texts {
			_, _ = io.WriteString(sum, text) // A hash accepts all bytes.
		}
	}

	write(fmt.Sprintf("%.1f %.2f %v", p.Size, p.Scale, p.Caption), p.Text)
	for _, s := range p.Shapes {
		write(s.ID, s.Class, s.Title, fmt.Sprintf("%.1f %.1f", s.At, s.Shift))
		for _, e := range s.Body {
			write(e.Tag, e.Text)
			for _, a := range e.Attrs {
				write(a.Name, a.Value)
			}
		}
	}
	for _, s := range p.Spots {
		write(s.ID, s.Label, fmt.Sprintf("%.1f", s.Box), describe(s.Action))
	}
	for _, c := range slices.Concat(p.Controls, p.More) {
		write(c.Label, fmt.Sprint(c.Disabled), describe(c.Action))
	}
	return golden.Layout(string(sum.Sum(nil)))
}

func describe(a action.Action) string {
	if a == nil {
		return ""
	}
	text := action.Describe(a)
	if menu, is := a.(action.Menu); is {
		for _, item := range menu.Items {
			text += item.Label + describe(item.Action)
		}
	}
	return text
}
