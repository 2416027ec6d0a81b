package story

import "slices"

// Superseded marks the beats of a chapter that a list can leave out, because they belong to an election that has failed
// and has been followed by another. A member without a quorum tries again for as long as the run lasts. The first
// attempt stays, since it shows when the trouble began and what goes wrong.
//
// Only the beats up to the current one count, so that each is listed while it happens.
func Superseded(chapter []Beat, current int) []bool {
	superseded := make([]bool, len(chapter))
	var rounds []int // where each attempt since the last result begins
	closeRounds := func() {
		if len(rounds) > 2 {
			for i := rounds[1]; i < rounds[len(rounds)-1]; i++ {
				superseded[i] = i != current && chapter[i].isPartOfRound()
			}
		}
		rounds = nil
	}
	for i := range chapter {
		switch b := &chapter[i]; {
		case b.topic.kind == elected, i == current+1:
			closeRounds()
			if b.topic.kind == campaigned {
				rounds = []int{i}
			}
		case b.topic.kind != campaigned:
		case len(rounds) == 0 || b.isAnotherAttempt(&chapter[rounds[len(rounds)-1]]):
			rounds = append(rounds, i)
		}
	}
	closeRounds()
	return superseded
}

// isAnotherAttempt reports whether a candidacy is for a later term than an earlier one, or repeats it.
func (b *Beat) isAnotherAttempt(earlier *Beat) bool {
	return b.topic.number > earlier.topic.number || b.subjects() == earlier.subjects()
}

func (b *Beat) isPartOfRound() bool {
	return slices.Contains([]kind{campaigned, voted, ignored, outdated}, b.topic.kind)
}
