package shell

// device is what the browser reveals about the machine.
type device struct {
	touchOnly bool    // a phone or a tablet
	memoryGiB float64 // navigator.deviceMemory; 0 in Safari, in Firefox and on a plain-HTTP origin
}

// memoryBudget returns how many bytes a run may take by default, or 0 for the engine's own default.
//
// A mobile browser kills a tab that takes too much, without a warning that the page could catch. The vendors publish no
// limit, and crashes are reported from about 400 MB on, so the run has to pause well before that.
func (d device) memoryBudget() int64 {
	const mib = 1 << 20
	switch {
	case d.memoryGiB > 0 && d.memoryGiB <= 1:
		return 128 * mib
	case d.touchOnly, d.memoryGiB > 0 && d.memoryGiB <= 2:
		return 256 * mib
	}
	return 0
}
