package run

// Keyframes are taken while a branch grows. Going back replays the turns after the nearest one, so the widest gap
// decides how slow a seek can be. The newest keyframes are close together, for stepping back. The others are spread as
// evenly as their limited number allows, so memory is bounded and seeks get slower only in a very long run.

// How far apart keyframes lie, in turns, and how many a branch keeps. A browser replays 150,000 turns a second or more.
const (
	frameSpacing = 1024
	framesMost   = 1536
	framesLeast  = 64 // what is left when memory is short
)

// frame takes a keyframe of the head if it is time for one.
func (r *Run) frame() {
	b := &r.branches[r.current]
	if b.head.Turn() < b.frames[len(b.frames)-1].Turn()+frameSpacing {
		return
	}
	b.frames = append(b.frames, b.head.Keyframe())
	if len(b.frames) > r.most {
		b.thin(r.most - r.most/32)
	}
}

// thin drops the keyframes that leave the smallest gaps, until there are no more than most. The first stays, and so do
// the newest.
func (b *branch) thin(most int) {
	newest := max(most/16, 1)
	for widest := uint64(2 * frameSpacing); len(b.frames) > most; widest += widest / 8 {
		kept, excess := b.frames[:1], len(b.frames)-most
		for i := 1; i < len(b.frames); i++ {
			if excess > 0 && i < len(b.frames)-newest && b.frames[i+1].Turn()-kept[len(kept)-1].Turn() <= widest {
				excess--
			} else {
				kept = append(kept, b.frames[i])
			}
		}
		clear(b.frames[len(kept):])
		b.frames = kept
	}
}

// Thin drops the older half of what is kept only to be looked at, in all branches: keyframes, records, answers to
// clients, latencies. All of it can be computed anew, and the run goes on as it would have. It reports whether there
// was anything to drop.
func (r *Run) Thin() bool {
	dropped := false
	if r.most > framesLeast {
		r.most, dropped = max(r.most/2, framesLeast), true
	}
	for i := range r.branches {
		b := &r.branches[i]
		b.thin(max(min(r.most, len(b.frames)/2), 2))
		dropped = b.head.Thin() || dropped
	}
	if !r.Live() {
		dropped = r.world.Thin() || dropped
	}
	r.look, r.old = lookup{}, nil
	return dropped
}
