package wire

// Notice is something that happened in the run and that the document around the page may wait for: its text says "until
// somebody leads", a course counts a goal that was reached.
type Notice struct {
	Kind   NoticeKind
	At     int64  // µs of the run
	Where  string // "n2", "c1"; "" for the whole run
	Number int64  // Elected: the term; WriteAcknowledged, WatchDelivered, HistoryCompacted: the revision
	Text   string // the write, the rule that was broken, the goal
}

// EmbedDetail is the detail of the event that an embed fires.
func (n Notice) EmbedDetail() map[string]any {
	return map[string]any{"kind": n.Kind.String(), "at": float64(n.At) / 1000, "where": n.Where, "number": n.Number,
		"text": n.Text}
}

// NoticeKind says what happened. Documents know the kinds by their words, which never change.
type NoticeKind uint8

// The kinds.
const (
	Elected NoticeKind = iota
	WriteAcknowledged
	WatchDelivered
	HistoryCompacted
	MemberStarted
	MemberCrashed
	RuleBroken
	GoalReached
	RunDiffers // the run that was opened does not replay as it was recorded
)

func (k NoticeKind) String() string {
	return word(k, "elected", "committed", "watched", "compacted", "started", "crashed", "violation", "goal",
		"differs")
}
