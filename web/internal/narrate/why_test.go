package narrate_test

// readWhyCards opens some Why cards.
func (s *sitting) readWhyCards() {}
