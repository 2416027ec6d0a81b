package frontend

import (
	"errors"
	"regexp"
	"strings"
)

const color = `(#\w+|\w+\([^()]*\)|[a-z]+)`

var (
	lightDark   = regexp.MustCompile(`light-dark\(\s*` + color + `\s*,\s*` + color + `\s*\)`)
	colorScheme = regexp.MustCompile(`([{;]color-scheme:)([^;}]*)`)
)

// lowerLightDark rewrites light-dark() in minified CSS, because Safari has it only from 17.5 and esbuild leaves it.
//
// Each color-scheme declaration also sets two variables, one invalid and one empty, and light-dark(A, B) becomes
// "var(--if-light, A) var(--if-dark, B)". The invalid variable falls back to its color, and the empty one vanishes.
// Unlike light-dark(), this is resolved where a variable is declared rather than where it is used.
func lowerLightDark(css string) (_ string, err error) {
	css = colorScheme.ReplaceAllStringFunc(css, func(declaration string) string {
		switch colorScheme.FindStringSubmatch(declaration)[2] {
		case "light":
			return declaration + ";--if-light:initial;--if-dark: "
		case "dark":
			return declaration + ";--if-light: ;--if-dark:initial"
		}
		err = errors.New("color-scheme must be light or dark; use a media query to follow the system")
		return declaration
	})
	css = lightDark.ReplaceAllString(css, "var(--if-light,$1) var(--if-dark,$2)")
	if _, rest, found := strings.Cut(css, "light-dark("); found {
		return "", errors.New("light-dark() takes two plain colors, not " + rest[:min(len(rest), 40)])
	}
	return css, err
}
