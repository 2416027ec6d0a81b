package wire

// Earlier releases packed several kinds of action into one, told apart by N or Text. The engine still accepts those.
const (
	ThenPlay   = 2     // the N of a Do; use KeepPlaying
	PlayOut    = 3     // the N of a Do; use Typed and UntilSettled
	NoPlayOut  = 4     // the N of a Do; use Typed
	CompareEnd = "end" // the Text of a Compare; use EndCompare
)

// Upgraded returns an action of an earlier release in its current form, and any other action as it is.
func (a Action) Upgraded() Action {
	switch {
	case a.Kind == Do && a.N != 0:
		a.Typed, a.Then = a.N == 1 || a.N == PlayOut || a.N == NoPlayOut, UntilAnswered
		if then, is := map[int64]Then{ThenPlay: KeepPlaying, PlayOut: UntilSettled, NoPlayOut: Stay}[a.N]; is {
			a.Then = then
		}
	case a.Kind == Open && a.N == 1:
		a.Still = true
	case a.Kind == Lead && a.N == 1:
		a.On = true
	case a.Kind == Listed && a.N == 1:
		a.Kind = FindEvents
	case a.Kind == Listed && a.N != 0:
		a.Kind = EarlierEvents
	case a.Kind == InLesson && a.Verb == 0:
		a.Verb = VerbNamed(a.Text)
	case a.Kind == Share && a.Text == "output":
		a.Kind = SaveOutput
	case a.Kind == Share && a.Text != "":
		a.Kind, a.Format = Export, Format(a.Text)
	case a.Kind == Compare && a.Text == CompareEnd:
		a.Kind = EndCompare
	case a.Kind == Compare && a.Text == "":
		a.Kind = CompareFrom
	}
	return a
}
