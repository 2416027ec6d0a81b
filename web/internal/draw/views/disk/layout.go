package disk

import (
	"math"
	"slices"
)

// The indexes of Model.parts.
const (
	currentPart = iota
	historyPart
	overheadPart
	freePart
	remainingPart // of the quota
)

const freeMapLength = 256

// holes divides a file into cells, and chooses the given number of them to stand for its free pages. Rounding errors
// carry over to the next cell, so a stretch that is half free has a hole in every other cell.
func holes(freeMap []uint8, cells, free int) []bool {
	weights, total := make([]int, cells), 0
	for i := range weights {
		from := i * len(freeMap) / cells
		to := max((i+1)*len(freeMap)/cells, from+1)
		for _, percent := range freeMap[from:to] {
			weights[i] += int(percent)
		}
		weights[i] /= to - from
		total += weights[i]
	}

	isHole, placed, passed := make([]bool, cells), 0, 0
	for i, weight := range weights {
		passed += weight
		due := (free*passed + total/2) / max(total, 1)
		if placed < due || free-placed == cells-i {
			isHole[i] = true
			placed++
		}
	}
	return isHole
}

// grid returns the part that each square belongs to, in the order of the file.
func (m *Model) grid(squares int) []int {
	perSquare := float64(m.scale()) / float64(squares)
	var counts [remainingPart + 1]int
	filled, bytes := 0, int64(0)
	for i, p := range m.parts() {
		bytes += p.bytes
		end := max(int(math.Round(float64(bytes)/perSquare)), filled)
		if p.bytes > 0 && m.Files[m.Shown].Size > 0 {
			end = max(end, filled+1) // Nothing that exists is invisible.
		}
		counts[i] = min(end, squares) - filled
		filled += counts[i]
	}

	var grid []int
	for _, i := range []int{historyPart, currentPart, overheadPart} { // A growing file has its oldest values first.
		grid = append(grid, slices.Repeat([]int{i}, counts[i])...)
	}
	for at, isHole := range holes(m.FreeMaps[m.Shown], len(grid)+counts[freePart], counts[freePart]) {
		if isHole {
			grid = slices.Insert(grid, at, freePart)
		}
	}
	if m.scale() < m.Quota { // The rest of the quota is far more than the grid could show.
		return grid
	}
	return append(grid, slices.Repeat([]int{remainingPart}, counts[remainingPart])...)
}

// extent is a range of a file's bytes that are all free or all in use.
type extent struct {
	from, to int64
	free     bool
}

// extents returns the layout of a member's file, as finely as a bar of some width can show it.
func (m *Model) extents(member int, width float64) (list []extent) {
	const cellWidth = 4
	file, cells := m.Files[member], max(int64(width/cellWidth), 1)
	used := (cells*file.InUse + file.Size - 1) / file.Size
	for i, free := range holes(m.FreeMaps[member], int(cells), int(cells-used)) {
		if i == 0 || list[len(list)-1].free != free {
			list = append(list, extent{from: int64(i) * file.Size / cells, free: free})
		}
		list[len(list)-1].to = int64(i+1) * file.Size / cells
	}
	return list
}
