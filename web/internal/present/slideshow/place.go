package slideshow

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// PressesMost is how many presses a link can repeat.
const PressesMost = 100

// buttonsParameter lists the presses that follow those made in order, as in "&step=2&buttons=0.3".
const buttonsParameter = "&buttons="

// Place returns the part of a link that follows the script.
func Place(pressed []int, sliders controls.Set) string {
	var l walkthrough.Link
	for l.Step < len(pressed) && pressed[l.Step] == l.Step {
		l.Step++
	}
	if sliders.Moved() {
		for _, c := range sliders {
			l.Choices = append(l.Choices, c.Chosen)
		}
	}

	text := l.Place()
	separator := buttonsParameter
	for _, section := range pressed[l.Step:] {
		text += separator + strconv.Itoa(section)
		separator = "."
	}
	return text
}

// pressesOf reverses Place. The numbers may not be those of any section.
func pressesOf(fragment string, step int) (presses []int) {
	for section := range min(step, controls.Most) {
		presses = append(presses, section)
	}

	_, list, _ := strings.Cut(fragment, buttonsParameter)
	list, _, _ = strings.Cut(list, "&")
	for word := range strings.SplitSeq(list, ".") {
		section, err := strconv.Atoi(word)
		if err != nil || len(presses) == PressesMost {
			break
		}
		presses = append(presses, section)
	}
	return presses
}
