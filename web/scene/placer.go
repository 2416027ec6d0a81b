package scene

// All text that floats in the picture asks the placer for its room, and is left out if something more important has
// taken it. The machines themselves always have theirs. The rest asks in this order:
//
//  1. a member's badge, such as "candidate" or "stale"
//  2. whether each side of a partition has quorum, and which side a client is on
//  3. a member's value, and then its notes
//  4. the clients on an API server's ring
//  5. the button that heals a partition
//  6. the delays of links
//  7. the names of messages, which are still drawn as arrows without them

// claim reserves a box for a label, and reports whether it was free. The label may lie on the machine that owns it.
func (d *drawing) claim(box Rect, owner string) bool {
	if !d.layout.contains(box) || d.layout.onMachine(box, owner) || d.isTaken(box) {
		return false
	}
	d.taken = append(d.taken, box)
	return true
}

// claimFirst reserves the first of some boxes that is free.
func (d *drawing) claimFirst(boxes []Rect, owner string) (Rect, bool) {
	for _, box := range boxes {
		if d.claim(box, owner) {
			return box, true
		}
	}
	return Rect{}, false
}

func (d *drawing) isTaken(box Rect) bool {
	for _, other := range d.taken {
		if box.Overlaps(other) {
			return true
		}
	}
	return false
}

// contains reports whether a box is inside the part of the picture that can be seen.
func (l *Layout) contains(r Rect) bool {
	return r.X >= 0 && r.Y >= l.top && r.X+r.W <= l.Size.W && r.Y+r.H <= l.Size.H-l.Covered
}

// onMachine reports whether a box lies on any member, API server or client but one.
func (l *Layout) onMachine(r Rect, except string) bool {
	for i := range l.Members {
		if m := &l.Members[i]; m.Name != except && r.near(m.At, bodyRadius(l.R)) {
			return true
		}
	}
	for i := range l.Servers {
		if s := &l.Servers[i]; s.Name != except && r.near(s.At, l.Dial) || r.Overlaps(s.Note) {
			return true
		}
	}
	for i := range l.Clients {
		if c := &l.Clients[i]; c.Name != except && r.Overlaps(c.Rect) {
			return true
		}
	}
	return false
}
