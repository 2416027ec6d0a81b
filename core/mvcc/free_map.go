package mvcc

// FreeMap divides the database file into parts of equal length, and returns the percentage of each that is free pages.
func (s *Store) FreeMap(parts int) []uint8 {
	// A page is parts units long, so that both pages and parts begin at whole numbers.
	pageLength, partLength := int64(parts), int64(s.file.high)
	free := make([]int64, parts)
	for _, hole := range s.file.free {
		from, to := int64(hole.at)*pageLength, int64(hole.at+hole.n)*pageLength
		for from < to {
			part := from / partLength
			end := min(to, (part+1)*partLength)
			free[part] += end - from
			from = end
		}
	}

	percentages := make([]uint8, parts)
	for i, length := range free {
		percentages[i] = uint8((100*length + partLength/2) / partLength)
	}
	return percentages
}
