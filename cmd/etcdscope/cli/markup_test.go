package cli

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"
)

// markup are keys and values that would be code, or end a line or a string, if an export did not escape them.
var markup = []string{
	`<img src onerror=f(1)>`, `</script><img>`, `]]><img/>&lt;`, `"}]\\`, `a\nn9 {"n9": 1} b`, `a\u2028b\r`,
	`#1; %%{init}`,
	`$ # \x00\xff`,
}

func TestEveryExportKeepsMarkupAsText(t *testing.T) {
	source := "config seed=8\nrun until leader within 3s\n"
	for _, text := range markup {
		source += "put $'" + text + "' $'" + text + "'\nrun 100ms\nget $'" + text + "'\nrun 100ms\n"
	}
	source += "put $'" + markup[0] + "' x\nrun 1ms\n" // still on the client's label in the picture
	linesMatch := func(pattern string, skip int) func(string) error {
		return func(text string) error {
			for _, line := range strings.Split(strings.TrimSuffix(text, "\n"), "\n")[skip:] {
				if !regexp.MustCompile(pattern).MatchString(line) || strings.ContainsAny(line, "\r\x00") {
					return errors.New("bad line: " + line)
				}
			}
			return nil
		}
	}
	const ednString = `"([^"\\]|\\["\\nrt]|\\u[0-9a-f]{4})*"`
	checks := map[string]func(string) error{
		"trace": func(text string) error {
			if code, _, errs := terminal(text, "import", "-"); code != ok {
				return errors.New(errs)
			}
			return nil
		},
		"perfetto": func(text string) error { return json.Unmarshal([]byte(text), new(any)) },
		"shiviz":   linesMatch(`^(n[123]|c1|net) \{("\w+": \d+(, )?)+\} [^\x{2028}]+$`, 2),
		"mermaid":  linesMatch(`^  (participant .*|(Note over \w+|\w+(->>|-x)\w+): ([^<>;#%]|#\w+;)+)$`, 1),
		"elle":     linesMatch(`^\{[^"]* :value \[\[:[rw] `+ednString+` (nil|`+ednString+`)\]\]\}$`, 0),
		"story":    linesMatch(`^(You .*|The cluster starts|At .*:|Steps:|  [^\x{2028}\x1b]+|)$`, 0),
		"svg":      wellFormedWithoutImages,
		"porcupine": func(text string) error {
			var data struct {
				Partitions []struct {
					PartialLinearizations [][]struct{ StateDescription string }
				}
			}
			if err := json.NewDecoder(strings.NewReader(text[strings.LastIndex(text, `{"Partitions"`):])).
				Decode(&data); err != nil || strings.Contains(text, "<img") {
				return errors.Join(errors.New("markup reaches the page's source"), err)
			}
			for _, p := range data.Partitions {
				if state := p.PartialLinearizations[0][0].StateDescription; strings.ContainsAny(state, "<>") {
					return errors.New("markup reaches the tooltip: " + state)
				}
			}
			return nil
		},
	}
	for _, format := range formats {
		code, text, errs := terminal(source, "export", "-as", format.name, "-")
		if code != ok || !strings.Contains(text, "img src") || checks[format.name] == nil {
			t.Errorf("%s: exit %d, no check, or the markup is missing: %s", format.name, code, errs)
		} else if err := checks[format.name](text); err != nil {
			t.Errorf("%s: %v", format.name, err)
		}
	}
}

func wellFormedWithoutImages(text string) error {
	for decoder := xml.NewDecoder(strings.NewReader(text)); ; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if start, is := token.(xml.StartElement); err != nil || is && start.Name.Local == "img" {
			return errors.Join(errors.New("markup became an element"), err)
		}
	}
}
