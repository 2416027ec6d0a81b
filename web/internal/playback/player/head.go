package player

// AdvanceHead computes for a while what a run that follows another has been given, and reports whether that is all.
func (p *Player) AdvanceHead() (done bool) {
	for late := p.within(JobBudget); !done && !late(); {
		done = p.Run.AdvanceHead(Portion)
		p.ReadStory()
	}
	return done
}

// Rejoin abandons whatever is being shown, and goes to the head.
func (p *Player) Rejoin() {
	p.interrupt()
	p.ForgetMoves()
	p.moved = true
	p.Run.GoLive()
}
