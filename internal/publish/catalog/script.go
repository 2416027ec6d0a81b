package catalog

import (
	"fmt"
	"regexp"
	"strings"
)

const quoted = `'(?:[^'\\\n]|\\.)*'`

var (
	// translateCall matches t( or translate(, and the sum of single-quoted strings that must follow.
	translateCall = regexp.MustCompile(`(?:(?:^|[^\w.$])t|\.translate)\(\s*((?:` + quoted + `\s*\+\s*)*` + quoted +
		`\s*[,)])?`)
	stringLiteral = regexp.MustCompile(quoted)
	unescape      = strings.NewReplacer(`\n`, "\n", `\'`, "'", `\\`, `\`)
)

func (x *extractor) script(name, source string) {
	for _, at := range translateCall.FindAllStringSubmatchIndex(source, -1) {
		if at[2] < 0 {
			x.problems = append(x.problems, fmt.Errorf("%s:%d: the message is not a single-quoted string, so it cannot be "+
				"extracted", name, 1+strings.Count(source[:at[1]], "\n")))
			continue
		}
		var id strings.Builder
		for _, literal := range stringLiteral.FindAllString(source[at[2]:at[3]], -1) {
			id.WriteString(unescape.Replace(literal[1 : len(literal)-1]))
		}
		x.add(name, Message{ID: id.String(), Format: strings.Contains(id.String(), "%")})
	}
}
