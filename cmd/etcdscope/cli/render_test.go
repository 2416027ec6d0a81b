package cli

import (
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestRender(t *testing.T) {
	const script = "put color red\nstep Again\nput color blue\n"
	file := filepath.Join(t.TempDir(), "keys.png")
	for _, c := range []struct {
		args, input string
		code        int
		want        string
	}{
		{"-view keys -", script, ok, "color at revision 2: red.</title>"},
		{"-view keys -press 1 -width 400 -", script, ok, "revision 3: blue."},
		{"-view keys -width 400 -o " + file + " -", script, ok, ""},
		{"-", "\n\n" + script + "expect revision == 9", bad, "-:6: This failed: revision is 3"},
		{"-", "\x1b[32mput a b", bad, "    \uFFFD[32mput a b"},
		{"-view keys -o " + file + ".json -", script, ok, ""},
		{"-press 2 -", script, usage, "that many buttons"},
		{"-view paxos -", script, usage, "The views are"},
		{"-steps -", script, usage, "needs -o"},
		{"-press 1 -o keys.gif -", script, usage, "leave out -press"},
		{"-o keys.jpg -", script, usage, ".svg, .png or .json"},
		{"-press 1 -o keys.json -", script, usage, "leave out -press"},
		{"-controls rewind -", script, usage, "The controls are"},
		{"-width 10 -", script, usage, "from 280 to 1400"},
	} {
		var out strings.Builder
		code := Main(append([]string{"render"}, strings.Fields(c.args)...), Streams{strings.NewReader(c.input), &out, &out})
		if code != c.code || !strings.Contains(out.String(), c.want) {
			t.Errorf("render %s: exit code %d and %.400s, want %d and %q", c.args, code, &out, c.code, c.want)
		}
	}
	var out strings.Builder
	streams := Streams{strings.NewReader(script), &out, &out}
	if Main(strings.Fields("export -as svg -figure -view keys -"), streams) != ok ||
		!strings.Contains(out.String(), "revision 3: blue") {
		t.Errorf("export -figure: %.400s", &out)
	}
	if data, err := os.ReadFile(file + ".json"); !strings.Contains(string(data), `"next":{"press 0":1}`) {
		t.Errorf("the previews have no step: %v", err)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if size, err := png.DecodeConfig(strings.NewReader(string(data))); err != nil || size.Width != 800 {
		t.Errorf("the PNG is %d pixels wide: %v", size.Width, err)
	}
}

func TestTheRenderExampleForContributorsWorks(t *testing.T) {
	t.Chdir("../../..")
	manual, err := os.ReadFile("CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile(`(?m)^echo '(.+)' \| go run ./cmd/etcdscope (render [^#\n]+)`).FindSubmatch(manual)
	if example == nil {
		t.Fatal("CONTRIBUTING.md has no example of render")
	}

	args := strings.Fields(string(example[2]))
	args[slices.Index(args, "-o")+1] = filepath.Join(t.TempDir(), "view.png")
	if code, _, errs := terminal(string(example[1]), args...); code != ok {
		t.Errorf("%s: exit %d, %s", example[0], code, errs)
	}
}
