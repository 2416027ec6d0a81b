// Package sketch draws a diagnosed cause: where in the cluster the fault is, with the names and numbers of the input.
// What the input does not say is left out, or marked as unknown.
package sketch

import (
	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// sketch is a picture in the making.
type sketch struct {
	*picture.Canvas
	finding *diagnose.Finding
	cluster diagnose.Cluster
	fault   fault
}

// fault says how a cause is drawn.
type fault struct {
	draw  func(*sketch)
	mark  mark
	label string // a few words beside the mark, marked for translation
	slow  bool   // it is amber rather than red
}

// mark is the sign of a fault. Each belongs to one part of a picture.
type mark uint8

const (
	_ mark = iota

	// On the way from the client.
	broken
	locked
	unanswered
	flood
	bulkIn
	bulkOut

	// On the member.
	stopped
	frozen
	memoryFull
	signaled

	// On its disk.
	diskSlow
	diskFull
	diskLost
	diskLocked

	// Among the members.
	down
	cutOff
	slowLinks
	outsider
	odd
	churn
)

var faults = map[diagnose.CauseID]fault{
	diagnose.EtcdUnreachable: {path, unanswered, tr.Mark("no answer"), false},
	diagnose.TLS:             {path, locked, tr.Mark("handshake fails"), false},
	diagnose.Auth:            {path, locked, tr.Mark("access denied"), false},
	diagnose.DNS:             {path, broken, tr.Mark("name not found"), false},
	diagnose.V2API:           {path, broken, tr.Mark("/v2: not found"), false},
	diagnose.AddressChanged:  {path, broken, tr.Mark("old address"), false},
	diagnose.FileLimit:       {path, broken, tr.Mark("no more connections"), false},
	diagnose.Overloaded:      {path, flood, tr.Mark("writes queue up"), true},
	diagnose.RequestTooLarge: {path, bulkIn, tr.Mark("too large"), false},
	diagnose.ExpensiveReads:  {path, bulkOut, tr.Mark("huge responses"), true},

	diagnose.BadFlags:         {path, stopped, tr.Mark("rejects its flags"), false},
	diagnose.Upgrade:          {path, stopped, tr.Mark("wrong version"), false},
	diagnose.ProcessStalled:   {path, frozen, tr.Mark("frozen"), true},
	diagnose.OutOfMemory:      {path, memoryFull, tr.Mark("memory full"), false},
	diagnose.KilledExternally: {path, signaled, tr.Mark("told to stop"), false},

	diagnose.SlowDisk:         {path, diskSlow, tr.Mark("writes wait"), true},
	diagnose.DiskFull:         {path, diskFull, tr.Mark("no space left"), false},
	diagnose.DataLost:         {path, diskLost, tr.Mark("data unusable"), false},
	diagnose.PermissionDenied: {path, diskLocked, tr.Mark("access denied"), false},

	diagnose.MemberDown:        {ring, down, tr.Mark("down"), false},
	diagnose.QuorumLost:        {ring, down, tr.Mark("down"), false},
	diagnose.MemberNotStarted:  {ring, down, tr.Mark("never started"), false},
	diagnose.Partition:         {ring, cutOff, tr.Mark("cut off"), false},
	diagnose.SlowNetwork:       {ring, slowLinks, tr.Mark("slow links"), true},
	diagnose.MemberRemoved:     {ring, outsider, tr.Mark("removed"), false},
	diagnose.ClusterIDMismatch: {ring, outsider, tr.Mark("other cluster ID"), false},
	diagnose.LearnerStuck:      {ring, odd, tr.Mark("learner, no vote"), true},
	diagnose.Corrupt:           {ring, odd, tr.Mark("different data"), false},
	diagnose.ClockDrift:        {ring, odd, tr.Mark("different time"), true},
	diagnose.FrequentElections: {ring, churn, tr.Mark("yet another leader"), true},

	diagnose.NoSpace:           {draw: file},
	diagnose.Fragmented:        {draw: file},
	diagnose.Compacted:         {draw: history, label: tr.Mark("compacted")},
	diagnose.WatchCacheExpired: {draw: history, label: tr.Mark("dropped from the cache")},
	diagnose.LeaseExpired:      {draw: lease},
}

// Draw returns the picture of a finding at a width.
func Draw(f *diagnose.Finding, cluster diagnose.Cluster, width float64) *picture.Picture {
	s := &sketch{Canvas: picture.NewCanvas(nil, scene.Size{W: width}, nil), finding: f, cluster: cluster,
		fault: faults[f.Cause.Index()]}
	s.fault.draw(s)
	s.measure()
	return &s.Picture
}

func (s *sketch) colors() (ink, ground picture.Color) {
	if s.fault.slow {
		return picture.Slow, picture.SlowSoft
	}
	return picture.Bad, picture.BadSoft
}

// say writes the fault's label, centered on x as far as the picture's edges allow.
func (s *sketch) say(x, y float64) {
	ink, _ := s.colors()
	style, label := picture.Strong.In(ink).Centered(), tr.Lookup(s.fault.label)
	if !s.finding.Likely {
		label += "?"
	}
	half := style.Width(label)/2 + 10
	s.Write(min(max(x, half), s.Size.W-half), y, label, style)
}

func (s *sketch) isNarrow() bool { return s.Size.W < 480 }

// arrow draws a horizontal line with a head at its second end.
func (s *sketch) arrow(from, to, y float64, p picture.Paint) {
	back := -7.0
	if to < from {
		back = 7
	}
	s.Line(from, y, to, y, p)
	p.Dashed, p.Round = false, true
	s.Lines(p, []scene.Point{{X: to + back, Y: y - 5}, {X: to, Y: y}, {X: to + back, Y: y + 5}})
}
