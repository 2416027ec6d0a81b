package script

import (
	"slices"
	"strings"
)

// The first version of the link format spelled three things in a way that etcdctl reads differently:
//
//	put delta "-1"              quotes made an operand of what looks like a flag; now: put delta -- -1
//	txn then 'put a "x\ny"'     the operations of a transaction had Go's escapes in double quotes
//	txn                         was the empty transaction; now: txn then
//
// No later version writes these forms, so a stored command that has one is given its old meaning.

// respelled returns a stored command in today's spelling, or the text itself if it needs no change. A quoted word
// becomes an operand only if operands is set.
func respelled(text string, operands bool) string {
	if hasEscapes := strings.HasPrefix(text, "txn ") && strings.Contains(text, `\`); !operands && !hasEscapes {
		return text
	}
	list, _, err := cut(1, text, true)
	if err != nil || len(list) == 0 {
		return text
	}
	original := slices.Clone(list)
	switch {
	case list[0].text == "txn" && (len(list) == 1 || isFlagWord(list[1])):
		if operands && !slices.ContainsFunc(list, func(w word) bool { return w.text == "<<<" }) {
			list = slices.Insert(list, 1, word{text: "then"})
		}
	case list[0].text == "txn":
		for i, w := range list {
			if verb, _, _ := strings.Cut(w.text, " "); w.quoted && (verb == "put" || verb == "get" || verb == "del") {
				list[i].text = join(operandsLast(w.text, operands))
			}
		}
	case operands && list[0].text != "watch" && list[0].text != "etcdctl" && list[0].text != "etcdutl":
		list = operandsLast(text, true)
	}
	if slices.Equal(list, original) {
		return text
	}
	return join(list)
}

// operandsLast cuts a stored command into words. If move is set, operands that look like flags go to the end, after --.
func operandsLast(text string, move bool) []word {
	list, _, err := cut(1, text, true)
	if err != nil {
		return []word{{text: text}}
	}
	flags := slices.IndexFunc(list, isFlagWord)
	if flags < 0 {
		flags = len(list)
	}
	first := slices.IndexFunc(list[:flags], func(w word) bool { return strings.HasPrefix(w.text, "-") })
	if !move || first < 0 {
		return list
	}
	return slices.Concat(list[:first], list[flags:], []word{{text: "--"}}, list[first:flags])
}

func isFlagWord(w word) bool { return !w.quoted && strings.HasPrefix(w.text, "-") }

func join(list []word) string {
	texts := make([]string, len(list))
	for i, w := range list {
		texts[i] = w.text
		if w.quoted || w.text != "<<<" {
			texts[i] = quote(w.text)
		}
	}
	return strings.Join(texts, " ")
}
