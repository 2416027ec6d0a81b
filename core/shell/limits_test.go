package shell

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func TestTextThatIsTooLargeIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		"echo " + strings.Repeat("a", script.ShellBytesMax):                            "bytes",
		strings.Repeat("echo $(", depthMost) + "echo" + strings.Repeat(")", depthMost): "nested too deeply",
		strings.Repeat("true && ", commandsMost) + "true":                              "more than 200 commands",
	} {
		if _, err := Read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s…: got %v, want %q", text, err, want)
		}
	}
	// Lines for the shell never reach the parser of the language, which has the same two limits.
	for text, want := range map[string]string{
		strings.Repeat("echo "+strings.Repeat("a", 1000)+"\n", 1100): "The script is",
		strings.Repeat("etcdctl get a\n", script.LinesMax+1):         "lines",
	} {
		if _, err := Script(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("a script of %d bytes: got %.100v, want %q", len(text), err, want)
		}
	}
}

func TestWorkIsLimited(t *testing.T) {
	const longLine = `printf '%0400000d\n' 0 | `
	for text, want := range map[string]string{
		`x='sh -c "$x"'; export x; sh -c "$x"`:                                     "nested too deeply",
		"seq 500 | xargs -n 1 true":                                                "more than 400 iterations",
		"for i in {1..500}; do echo $i; done":                                      "more than 400 words",
		"seq 200000 | wc -l":                                                       "more than 131072 numbers",
		longLine + "grep -E '(0|00){200}1'":                                        "a search that takes this long",
		longLine + "sed -E 's/(0|00){200}1/x/'":                                    "a search that takes this long",
		"echo a | grep -E '(a{200}){200}'":                                         "a pattern this large",
		"echo a | grep -E 'a{1001}'":                                               "a pattern this large",
		"echo a | grep -E 'a{1,1001}'":                                             "a pattern this large",
		"echo a | grep -E 'a{3,2}'":                                                "Invalid content",
		"echo a | grep -E '" + nested("a") + "'":                                   "a pattern this large",
		"echo abcdefghijk | sed -E 's/(a)(b)(c)(d)(e)(f)(g)(h)(i)(j)(k)/<\\9>/'":   "<i>",
		`printf '"%0100000d"' 0 | jq '` + strings.Repeat(".,", 500) + `.' | wc -l`: "builds this much data",
	} {
		if got := played(t, text); !strings.Contains(got, want) {
			t.Errorf("%s: got %.200q, want %q", text, got, want)
		}
	}
}

func nested(text string) string {
	return strings.Repeat("(", depthMost+1) + text + strings.Repeat(")", depthMost+1)
}

func TestAVariableCannotGrowWithoutEnd(t *testing.T) {
	got := played(t, "x=0123456789; for i in {1..22}; do x=$x$x; done && echo $x | wc -c")
	if !strings.HasPrefix(got, "err: etcdscope: handling more than 16 MiB") || !strings.Contains(got, "failed with 125") {
		t.Errorf("got %.200q", got)
	}
}

func TestAScriptWithTooManyLinesIsNotRead(t *testing.T) {
	list, err := Script("echo red\n" + strings.Repeat("\n", script.LinesMax+1))
	if err == nil || len(list) > 0 {
		t.Errorf("got %d statements and the error %v", len(list), err)
	}
}
