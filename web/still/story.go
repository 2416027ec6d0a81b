package still

import (
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Story writes what the page's story panel says about a run, as plain text. For each action that ends within a range of
// time, that is the verdict just before the next action, and then the steps.
func Story(out io.Writer, r link.Run, from, to sim.Time, b Budget) error {
	p := player.New()
	p.TellStory()
	if err := p.BeginLink(r); err != nil {
		return err
	}

	var shown *wire.Frame
	for _, at := range endsOfActions(r, to) {
		if err := b.tell(p, at); err != nil {
			return err
		}
		f := p.Frame(&view.Lens{Story: true})
		p.Story(&f.Story, -1, 0)
		// Some commands, such as the end of a load, go on with the chapter before them.
		if shown != nil && firstBeat(shown) != firstBeat(f) {
			if err := writeChapter(out, shown); err != nil {
				return err
			}
		}
		if at >= from {
			shown = f
		}
	}
	return writeChapter(out, shown)
}

// endsOfActions returns the instant before each command, and the end.
func endsOfActions(r link.Run, end sim.Time) (ends []sim.Time) {
	previous := sim.Time(0)
	for _, t := range r.Tape {
		if previous < t.At && t.At <= end {
			ends = append(ends, t.At-1)
		}
		previous = t.At
	}
	return append(ends, end)
}

// tell is advance for a player, whose story has to read the journal before that drops its older records.
func (b *Budget) tell(p *player.Player, at sim.Time) error {
	for p.Run.World().Now() < at && p.Run.World().Broken() == nil {
		b.Turns -= slice
		if b.Turns <= 0 || heap() > b.Bytes {
			return fmt.Errorf("%w: it got to %s", ErrBudget, text.Clock(p.Run.World().Now()))
		}
		p.Run.Advance(at, slice)
		p.ReadStory()
	}
	return b.advance(p.Run, at)
}

func firstBeat(f *wire.Frame) uint64 {
	if len(f.Story.Beats) == 0 {
		return 0
	}
	return f.Story.Beats[0].Seq
}

func writeChapter(out io.Writer, f *wire.Frame) error {
	s := &f.Story
	var b page
	title := s.Title
	if title == "" {
		title = "The cluster starts"
	}
	b.printf("%s\n\nAt %s:\n", title, text.Clock(f.Playback.Now))

	marks := map[wire.Tone]string{wire.Plain: "-", wire.Good: "✓", wire.Bad: "✕", wire.Warn: "!"}
	if headline := s.Verdict.Headline; headline.Text != "" {
		b.printf("  %s\n", strings.TrimSpace(headline.Text+" "+headline.Detail))
	}
	for _, x := range s.Verdict.Findings {
		b.printf("  %s %s\n", marks[x.Tone], joined(x.Text, x.Detail))
	}
	if s.Verdict.Repair != "" {
		b.printf("  %s\n", s.Verdict.Repair)
	}

	b.printf("\nSteps:\n")
	for i, beat := range s.Beats {
		b.printf("  %10s  %s\n", "+"+text.Clock(beat.After), joined(beat.Text, beat.Detail))
		if i == 0 && s.Omitted > 0 {
			b.printf("  %10s  (%d left out)\n", "", s.Omitted)
		}
	}
	_, err := io.WriteString(out, membernames.Names(f.Names).Show(b.String())+"\n")
	return err
}

func joined(headline, detail string) string {
	return strings.TrimSpace(strings.TrimSuffix(headline, ".") + ". " + detail)
}

// page is text in which only the format starts new lines, whatever a key or a value contains.
type page struct{ strings.Builder }

func (p *page) printf(format string, args ...any) {
	for i, arg := range args {
		if s, isText := arg.(string); isText {
			args[i] = strings.Map(onOneLine, s)
		}
	}
	_, _ = fmt.Fprintf(p, format, args...) // A Builder does not fail.
}

func onOneLine(r rune) rune {
	if unicode.IsControl(r) || unicode.In(r, unicode.Zl, unicode.Zp) {
		return ' '
	}
	return r
}
