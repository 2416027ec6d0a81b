package scene

import (
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// A client's card is narrow, so its lines fall back on shorter wordings. An ellipsis is left for what has none: the
// user's keys and values, and the rarer errors. The card's tooltip has the whole text.

// firstThatFits returns the first wording that fits in a width, or else the last one with an ellipsis.
func firstThatFits(size, width float64, wordings ...string) string {
	for _, text := range wordings {
		if textWidth(text, size, false) <= width {
			return text
		}
	}
	return fit(wordings[len(wordings)-1], size, false, width)
}

// shortActivity fits what a client does in a width.
func shortActivity(activity string, size, width float64) string {
	program, _, _ := strings.Cut(activity, tr.T("%s for %s", "", "")) // as in "informer for pods"
	return firstThatFits(size, width, activity, program)
}

var (
	errorSources = strings.NewReplacer("etcdserver: ", "", "mvcc: ", "")
	// detail matches the end of a note such as "not found, revision 7" or "connecting 12 ms".
	detail = regexp.MustCompile(`, [^,]*\d$|\s[\d.,]+\s[µm]?s$`)
)

// shortNote fits a client's latest result in a width.
func shortNote(note string, size, width float64) string {
	plain := errorSources.Replace(note)
	wordings := []string{note, plain}

	outcome, reason, hasReason := strings.Cut(plain, ": ")
	isFailure := hasReason && outcome == tr.T("failed") // The color says that too.
	switch {
	case isFailure && reason == "database space exceeded":
		wordings = append(wordings, reason, outcome+": NOSPACE", "NOSPACE")
	case isFailure && reason == "context deadline exceeded":
		wordings = append(wordings, reason, tr.T("timed out"))
	case isFailure:
		wordings = append(wordings, reason)
	case hasReason && outcome == tr.T("outcome unknown"):
		wordings = append(wordings, outcome, tr.T("unknown"))
	case hasReason && textWidth(outcome, size, false) > width/2: // There is no room for a useful part of the reason.
		wordings = append(wordings, outcome)
	default:
		wordings = append(wordings, detail.ReplaceAllString(plain, ""))
	}
	return firstThatFits(size, width, wordings...)
}
