package inspector

import "github.com/etcdscope/etcdscope/web/scene"

// squarify divides a box in proportion to some positive weights, into rectangles that are close to squares. The method
// is that of Bruls, Huizing and van Wijk: it adds to a row along the shorter side for as long as that improves the row.
func squarify(box scene.Rect, weights []float64) (rects []scene.Rect) {
	var remaining float64
	for _, w := range weights {
		remaining += w
	}
	for len(weights) > 0 {
		short, long := min(box.W, box.H), max(box.W, box.H)
		worst := func(row []float64, sum float64) (ratio float64) {
			for _, w := range row {
				along, across := short*w/sum, long*sum/remaining
				ratio = max(ratio, along/across, across/along)
			}
			return ratio
		}
		count, sum := 1, weights[0]
		for count < len(weights) && worst(weights[:count+1], sum+weights[count]) <= worst(weights[:count], sum) {
			count, sum = count+1, sum+weights[count]
		}
		across, offset := long*sum/remaining, 0.0
		for _, w := range weights[:count] {
			along := short * w / sum
			if box.W >= box.H {
				rects = append(rects, scene.Rect{X: box.X, Y: box.Y + offset, W: across, H: along})
			} else {
				rects = append(rects, scene.Rect{X: box.X + offset, Y: box.Y, W: along, H: across})
			}
			offset += along
		}
		if box.W >= box.H {
			box.X, box.W = box.X+across, box.W-across
		} else {
			box.Y, box.H = box.Y+across, box.H-across
		}
		weights, remaining = weights[count:], remaining-sum
	}
	return rects
}
