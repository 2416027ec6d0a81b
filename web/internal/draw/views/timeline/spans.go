package timeline

import (
	"cmp"
	"maps"
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// end returns when a span ends, or the moment that is shown.
func (s *sheet) end(spans []span, i int) sim.Time {
	if i+1 < len(spans) {
		return min(spans[i+1].from, s.now)
	}
	return min(s.now, s.world.Now())
}

// visible returns the spans that are wide enough to see. An outage always counts, and so does the latest state.
func (s *sheet) visible(l *lane) (spans []span) {
	const maxRejoinTime = 200 * sim.Millisecond
	for i, x := range l.spans {
		latest := i+1 == len(l.spans) && s.x(x.from) < s.axis.End
		restarted := x.phase == leaderless && i > 0 && l.spans[i-1].phase == down
		short := i+1 < len(l.spans) && l.spans[i+1].from-x.from < maxRejoinTime
		if restarted && short { // It only waits for its first heartbeat.
			continue
		}
		if x.from <= s.now && (x.phase == stopped || latest || s.x(s.end(l.spans, i))-s.x(x.from) >= x.leastWidth()) {
			spans = append(spans, x)
		} else if i > 0 && x.from <= s.now && l.spans[i-1].phase == leading && x.phase != paused {
			spans = append(spans, span{from: x.from}) // Stretching the leader's bar over it would show two leaders.
		}
	}
	return slices.CompactFunc(spans, func(a, b span) bool { return a.state == b.state })
}

// leastWidth is the width that a state needs to be drawn. A sliver of an ordinary state would look like a glitch.
func (x state) leastWidth() float64 {
	if x.phase == following || x.phase == leaderless || x.phase == superseded {
		return 6
	}
	return 1.5
}

func (s *sheet) drawSpans(lane int) {
	l, band := &s.lanes[lane], s.bands[lane]
	middle, spans := band.Y+band.H/2, s.visible(l)
	s.Line(band.X, middle, band.X+band.W, middle, picture.Paint{Stroke: picture.Rule})
	for i, x := range spans {
		if x.phase == nothing {
			continue
		}
		box := scene.Rect{X: s.x(x.from) + 1, Y: band.Y, H: band.H}
		box.W = max(s.x(s.end(spans, i))-box.X-1, 1)
		paint, ink, words := look(l, x.state)
		s.Box(box, 6, paint)
		fits := s.WriteFirst(box.X+box.W/2, middle, box.W-4, label.In(ink).Centered(), words...)
		if x.text == "" && x.phase != diskHealthy {
			s.labeled[x.phase] = s.labeled[x.phase] || fits && (!x.phase.needsLegend() || label.Width(words[0]) <= box.W-4)
		}
		s.Text += " " + words[0] + ";"
	}
	s.drawOutages(spans, band.Y+band.H+11)
}

// drawOutages writes how long each one lasted. Where two labels would collide, the longer outage keeps its own.
func (s *sheet) drawOutages(spans []span, y float64) {
	const labelGap = 6
	length := func(i int) sim.Time { return s.end(spans, i) - spans[i].from }
	var outages []int
	for i, x := range spans {
		if x.phase == stopped {
			outages = append(outages, i)
		}
	}
	order.Stable(outages, func(a, b int) int { return cmp.Compare(length(b), length(a)) })

	var taken [][2]float64
	for _, i := range outages {
		took, color := tr.Span(length(i)), picture.Bad
		if length(i) < sim.Millisecond {
			took, color = tr.T("blocked for under 1 ms"), picture.Muted
		} else if i+1 == len(spans) {
			took = tr.T("%s so far", took)
		}
		half := label.Width(took) / 2
		at := max(min(s.x(spans[i].from+length(i)/2), s.axis.End-half), half)
		collides := func(t [2]float64) bool { return t[0] < at+half+labelGap && at-half-labelGap < t[1] }
		if !slices.ContainsFunc(taken, collides) {
			s.Write(at, y, took, label.In(color).Centered().Haloed())
			taken, s.Text = append(taken, [2]float64{at - half, at + half}), s.Text+" "+took+";"
		}
	}
}

// needsLegend reports whether a state's short name leaves out something essential.
func (p phase) needsLegend() bool { return p == overslept || p == deposed }

// drawLegend names the states that have no span wide enough for a label, and adds the marks that need an explanation.
// It returns where the legend ends.
func (s *sheet) drawLegend(y float64) float64 {
	s.Begin("legend")
	legend := s.Legend(y)
	for _, p := range order.Sorted(slices.Collect(maps.Keys(s.labeled)), cmp.Compare) {
		paint, _, words := look(&lane{}, state{phase: p})
		if p == leaderless || p.needsLegend() { // Their short names need a lane to make sense.
			words = words[:1]
		}
		if !s.labeled[p] {
			legend.Swatch(paint, words[len(words)-1])
		}
	}
	s.drawLeadership(legend)
	s.drawCheck(legend)
	s.drawHops(legend)
	if s.IsNarrow() && !s.Fits() && slices.ContainsFunc(s.lanes, func(l lane) bool { return l.kind == roleLane }) {
		return max(legend.Bottom(), s.Legend(y+picture.LegendRow).Bottom()) // A second row must not move the controls.
	}
	return legend.Bottom()
}

// explain adds a sentence to the legend and to the text alternative, and returns the place for its symbol.
func (s *sheet) explain(legend *picture.Legend, words string, ink picture.Color) (x, y float64) {
	s.Text += " " + words + "."
	return legend.Add(words, ink)
}

// look returns how a state is drawn, and its wordings from the longest to the shortest.
func look(l *lane, x state) (picture.Paint, picture.Color, []string) {
	fill := func(fill, ink picture.Color, words ...string) (picture.Paint, picture.Color, []string) {
		return picture.Paint{Fill: fill}, ink, words
	}
	value, outline := brief(x.text), picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1}
	pair := readings.Key(l.key) + "=" + value
	switch x.phase {
	case down:
		outline.Stroke, outline.Dashed = picture.Bad, true
		return outline, picture.Bad, []string{tr.T("down")}
	case following:
		return outline, picture.Muted, []string{tr.T("follower")}
	case learning:
		return picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data, Width: 1, Dashed: true}, picture.DataInk,
			[]string{tr.T("learner")}
	case superseded:
		return picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data, Width: 1, Dashed: true}, picture.Ink,
			[]string{tr.T("%s, with %s waiting in its log", pair, brief(x.next)), tr.T("%s in its log", brief(x.next)),
				tr.T("log: %s", brief(x.next))}
	case deleted:
		outline.Dashed = true
		return outline, picture.Muted, []string{tr.T("deleted")}
	case queued:
		return outline, picture.Muted, []string{tr.T("waits for the lock"), tr.T("waiting")}
	case paused:
		return picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Slow, Width: 1}, picture.Slow, []string{tr.T("paused")}
	case leaderless:
		return fill(picture.SlowSoft, picture.Slow, tr.T("sees no leader"), tr.T("no leader"))
	case leading:
		if slices.ContainsFunc(l.spans, func(o span) bool { return o.phase == leading && o.number < x.number }) {
			return fill(picture.Leader, picture.OnLeader, tr.T("leader, term %d", x.number), tr.T("reelected"),
				tr.T("term %d", x.number))
		}
		return fill(picture.Leader, picture.OnLeader, tr.T("leader, term %d", x.number), tr.T("leader"))
	case deposed:
		return fill(picture.Bad, picture.Panel, tr.T("acts as leader, can't commit"), tr.T("still acts as leader"),
			tr.T("leader"))
	case stale:
		return fill(picture.SlowSoft, picture.Slow, tr.T("%s, out of date", pair), tr.T("%s, out of date", value), value)
	case reverted:
		return fill(picture.SlowSoft, picture.Slow, tr.T("back to %s", pair), tr.T("back to %s", value), value)
	case holding:
		return fill(picture.Data, picture.OnData, tr.T("holds the lock"), tr.T("lock"))
	case mistaken:
		return fill(picture.BadSoft, picture.Bad, tr.T("thinks it holds the lock"), tr.T("lock lost"))
	case overslept:
		return picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Bad, Dashed: true}, picture.Bad,
			[]string{tr.T("still paused, lock lost"), tr.T("paused")}
	case writable:
		return fill(picture.GoodSoft, picture.Good, tr.T("succeed"))
	case stopped:
		return fill(picture.Bad, picture.Panel, tr.T("blocked"))
	case cut:
		return fill(picture.BadSoft, picture.Bad, tr.T("%s cut", x.text), tr.T("cut"), "×")
	case delayed:
		return fill(picture.SlowSoft, picture.Slow, tr.T("%s is slow: a message takes %s", x.text, tr.Span(x.number)),
			tr.T("%s slow", x.text), tr.T("slow"))
	case congested:
		return fill(picture.SlowSoft, picture.Slow, tr.T("slow: a message takes %s", tr.Span(x.number)), tr.T("slow"))
	case diskHealthy:
		return outline, picture.Muted, []string{tr.T("OK")}
	case diskSlow:
		return outline, picture.Muted, []string{tr.T("idle")}
	case slowSync:
		return fill(picture.SlowSoft, picture.Slow, tr.T("one slow fsync"), tr.T("slow"))
	case defragmenting:
		return fill(picture.Disk, picture.Panel, tr.T("defragmenting"), "defrag")
	case diskStalled:
		return fill(picture.Bad, picture.Panel, tr.T("stalled"))
	case diskFull:
		return fill(picture.Bad, picture.Panel, tr.T("full"))
	case isolated:
		return fill(picture.BadSoft, picture.Bad, tr.T("%s is cut off from %s", x.text, x.next),
			tr.T("%s cut off", x.text), tr.T("cut"), "×")
	}
	// The first value keeps its color whatever happens later, so that runs can be compared.
	if i := slices.IndexFunc(l.spans, func(o span) bool { return o.text != "" }); i < 0 || x.text == l.spans[i].text {
		return fill(picture.History, picture.Ink, pair, value)
	}
	return fill(picture.Data, picture.OnData, pair, value)
}

// drawLease draws the time that a lease has left. Each renewal is a tooth.
func (s *sheet) drawLease(l *lane, band scene.Rect) {
	floor, expiry := band.Y+band.H, int64(0)
	left := picture.Axis{High: (s.lease.TTL + 1) * int64(sim.Second), Start: floor, End: band.Y}
	s.Line(band.X, floor, band.X+band.W, floor, picture.Paint{Stroke: picture.Rule})
	var outline []scene.Point
	for i, x := range l.spans {
		switch from, to := x.from, min(s.end(l.spans, i), sim.Time(x.number)); {
		case from > s.now:
		case x.phase == alive:
			if i == 0 || l.spans[i-1].phase != alive {
				outline = append(outline, scene.Point{X: s.x(from), Y: floor})
			}
			expiry, outline = x.number, append(outline, scene.Point{X: s.x(from), Y: left.At(x.number - int64(from))},
				scene.Point{X: s.x(to), Y: left.At(x.number - int64(to))})
			if i+1 == len(l.spans) || l.spans[i+1].phase != alive || l.spans[i+1].from > s.now {
				outline = append(outline, scene.Point{X: s.x(to), Y: floor})
			}
		case x.phase == ended && expiry > 0:
			word, style := tr.T("expired"), label.In(picture.Bad).Haloed()
			if int64(from) < expiry {
				word, style = tr.T("no longer used"), style.In(picture.Muted)
			}
			s.Write(min(s.x(min(from, sim.Time(expiry)))+5, s.axis.End-style.Width(word)), floor-20, word, style)
			expiry, s.Text = 0, s.Text+" "+word+";"
		}
	}
	s.Lines(picture.Paint{Fill: picture.History, Stroke: picture.Data}, outline)
	if len(outline) > 0 {
		s.WriteFirst(outline[0].X+4, floor-9, outline[len(outline)-1].X-outline[0].X-8, picture.Small.In(picture.Ink),
			tr.T("time left"))
	}
}
