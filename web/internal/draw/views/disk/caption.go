package disk

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

func (m *Model) invite(c *picture.Canvas) {
	if m.Shown < 0 {
		c.Controls = []action.Control{{Label: tr.T("Restart %s", "n1"), Action: inspect.Play("restart n1")}}
		c.Invitation(c.Area, tr.T("Every member is down"), tr.T("The keys are still on disk. Restart a member to see them."),
			c.Controls[0])
		return
	}
	c.Invitation(c.Area, tr.T("The database has a size limit"),
		tr.T("Every write adds to the file, even if it only updates a key. At the quota of %s, etcd stops accepting writes.",
			m.quota()), m.fill(c))
	c.Say(topic.EmptyDatabase(sim.Member(m.Shown + 1)))
	c.Hint(tr.T("Fill it to see what happens, then recover."))
	c.Controls = []action.Control{m.load(c), {Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}}}
}

// writes is the load that reaches the quota in about 2,000 writes. It updates few keys, so most of the file is history.
func (m *Model) writes(perSecond int) string {
	return fmt.Sprintf("load %d/s --val-size %d --key-space-size 200", perSecond, min(max(m.Quota/2000, 100), 1_000_000))
}

func (m *Model) fill(c *picture.Canvas) action.Control {
	return action.Control{Label: tr.T("Fill the database"), Action: inspect.Elected(c.Frame, m.writes(20),
		"run until "+m.Files[m.Shown].Name+".alarms > 0 within 10m", "load off", "run 5s")}
}

func (m *Model) load(c *picture.Canvas) action.Control {
	if inspect.Loaded(c.Frame) {
		return action.Control{Label: tr.T("Stop load"), Action: inspect.StopLoad(c.Frame)}
	}
	return action.Control{Label: tr.T("Start load"), Action: inspect.Play(m.writes(20))}
}

// defragment takes longer than etcdctl's default timeout if the file is large.
func defragment(member string) string {
	return "etcdctl defrag --command-timeout=2m --endpoint " + member
}

// describe sets the caption, the text alternative and the buttons. During an alarm they lead through the recovery.
func (m *Model) describe(c *picture.Canvas) {
	var lines, sizes []string
	for _, f := range m.Files {
		if f.Size > 0 {
			lines = append(lines, defragment(f.Name), "run until done within 3m")
		}
	}
	for _, p := range m.parts() {
		sizes = append(sizes, p.name+": "+tr.Size(p.bytes))
	}
	compact := action.Control{Label: tr.T("Compact"), Action: inspect.Play(
		"compaction "+text.Decimal(m.Revision)+" --physical --command-timeout=2m", "run until done within 3m")}
	defrag := action.Control{Label: tr.T("Defragment"), Action: inspect.Play(lines...)}
	disarm := action.Control{Label: tr.T("Disarm alarm"), Action: inspect.Play("alarm disarm")}
	remove := action.Control{Label: tr.T("Delete all keys"), Action: inspect.Play(`del "" --prefix`),
		Disabled: m.Usage.Current == 0}

	line, step := m.caption()
	c.Say(line)
	compact.Primary, defrag.Primary, disarm.Primary = step == compactNext, step == defragmentNext, step == disarmNext
	if step == writeNext {
		c.Hint(tr.T("To check, choose More, then Write a key."))
	}

	// Nothing can be written during an alarm, and there is nothing to disarm without one, so the two share a place.
	first := m.fill(c)
	if m.Alarm {
		first = disarm
	}
	c.Controls, c.More = []action.Control{first, remove, compact, defrag}, []action.Control{m.load(c)}
	for i := range c.Controls {
		c.Controls[i].Pinned = true
	}
	c.Text = c.Caption.Text + " " + strings.Join(sizes, ", ") + "."
}

// nextStep is what the user should do about the file.
type nextStep uint8

const (
	nothingNext nextStep = iota
	compactNext
	defragmentNext
	disarmNext
	writeNext
)

// worthReclaiming is the least space that the caption suggests getting back, in bytes.
const worthReclaiming = 32 << 10

func (m *Model) file(i int) topic.File {
	f := &m.Files[i]
	return topic.File{Member: sim.Member(i + 1), Size: f.Size, Free: f.Size - f.InUse, Quota: f.Max}
}

// largest returns the largest file. The one that is shown stands for those like it, unless only they are full.
func (m *Model) largest() topic.File {
	largest := m.file(m.Shown)
	for i := range m.Files {
		f := m.file(i)
		isFuller := f.Size > largest.Size && largest.HasRoom() && !f.HasRoom()
		if f.Size > largest.Size*9/8 || isFuller {
			largest = f
		}
	}
	return largest
}

func (m *Model) caption() (say.Line, nextStep) {
	shown, largest := m.file(m.Shown), m.largest()
	blocked := m.Alarm && m.Quorum.CannotWrite
	fragmented := largest.Free > largest.Size/4 && largest.Free > worthReclaiming
	historic := 3*m.Usage.History > m.Usage.Current && m.Revision > m.Compacted
	asAlarming := func(line say.Line) say.Line {
		if blocked {
			line.Tone = wire.Bad
		}
		return line
	}

	switch {
	case m.Compacting:
		return topic.Compacting(shown.Member), nothingNext
	case m.Disarmed && !m.AnyAlarm && m.Quorum.CanWrite && largest.HasRoom():
		return topic.Disarmed(shown.Member), writeNext
	case m.Deleted.ID != 0 && historic && m.Usage.History > worthReclaiming:
		return asAlarming(shown.Undiminished(&m.Deleted)), compactNext
	case blocked && historic && !largest.HasRoom():
		return largest.Full(shown.Member).With(largest.Recovery()), compactNext
	case fragmented && historic && m.Usage.History > largest.Size/4 && shown.Free > 0:
		return asAlarming(shown.HistoryAndFreePages()), compactNext
	case fragmented:
		return asAlarming(largest.Fragmented()), defragmentNext
	case blocked && largest.HasRoom():
		return largest.StillAlarmed(shown.Member), disarmNext
	case blocked && largest.Size > shown.Size*9/8: // What fills that file is not known here.
		return largest.Full(shown.Member), nothingNext
	case blocked:
		return largest.Full(shown.Member).With(largest.MostlyCurrent()), nothingNext
	case m.Wrote.ID != 0:
		return largest.Written(&m.Wrote), nothingNext
	}
	return largest.Measured(m.AnyAlarm), nothingNext
}
