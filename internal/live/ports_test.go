package live

import "testing"

// The page is served on the first port of a block. Of the ports that browsers refuse, only this one is that high.
func TestNoFreeBlockStartsAtAPortThatBrowsersRefuse(t *testing.T) {
	const refused, firstEphemeral = 10_080, 32_768
	for i := range freeBlocks {
		first := firstFreeBlock + i*block
		if first == refused || first+block > firstEphemeral {
			t.Errorf("block %d starts at port %d", i, first)
		}
	}
}
