package picture

// Color is a color of scene.Palette. Each has one meaning in every view, and is never the only sign of it.
type Color string

// The colors.
const (
	Ground Color = "var(--bg)"    // behind the picture
	Panel  Color = "var(--panel)" // of a card
	Soft   Color = "var(--soft)"  // of what is empty or gone
	Rule   Color = "var(--line)"  // of grid lines
	Edge   Color = "var(--edge)"  // of outlines
	Ink    Color = "var(--ink)"
	Muted  Color = "var(--ink-2)"

	Data     Color = "var(--accent)" // requests and current data
	DataInk  Color = "var(--accent-ink)"
	DataSoft Color = "var(--accent-soft)"
	OnData   Color = "var(--on-accent)"
	History  Color = "var(--history)" // old revisions

	Watch     Color = "var(--watch)"
	WatchSoft Color = "var(--watch-soft)"

	Leader   Color = "var(--leader)" // and the outlines of the other members
	OnLeader Color = "var(--on-leader)"
	Disk     Color = "var(--disk)"

	Slow     Color = "var(--warn)" // or stale
	SlowSoft Color = "var(--warn-soft)"
	Good     Color = "var(--ok)"
	GoodSoft Color = "var(--ok-soft)"
	Bad      Color = "var(--danger-ink)"
	BadSoft  Color = "var(--danger-soft)"
)
