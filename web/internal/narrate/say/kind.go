package say

// Kind identifies the sentence's templates without putting it into words, so that a test can seek out the rare ones.
func (s Sentence) Kind() (kind string) {
	for _, statement := range s.statements {
		kind += statement.Template + "\n"
		for _, arg := range statement.Args {
			if clause, isClause := arg.(Sentence); isClause {
				kind += clause.Kind()
			}
		}
	}
	return kind
}
