package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/raster"
)

// render draws a figure's script as static pictures or as an animation.
func render(args []string, s Streams) int {
	f := flags("render", s)
	view := f.String("view", "cluster", "the view and its options, as in <etcd-scope>: "+
		strings.Join(figure.Views(), ", "))
	out := f.String("o", "", "the file to write: NAME.svg, NAME.png, NAME.gif for all steps in motion, or\n"+
		"NAME.json for the previews that a figure shows while its engine loads (default: SVG on stdout)")
	controls := f.String("controls", "", "the figure's built-in controls, as in <etcd-scope>")
	title := f.String("title", "", "the figure's name for screen readers")
	width := f.Int("width", figure.Wide, "the width in CSS pixels, from 280 to 1400; a PNG has twice as many")
	press := f.Int("press", 0, "how many of the script's buttons and steps to press first")
	steps := f.Bool("steps", false, "write a picture of each step: NAME-00.svg for the start, NAME-01.svg and so on")
	rest, err := parse(f, args, 1)
	if err != nil {
		return usage
	}
	extension := strings.ToLower(filepath.Ext(*out))
	allSteps := *steps || extension == ".gif"
	switch {
	case *out != "" && !slices.Contains([]string{".gif", ".svg", ".png", ".json"}, extension):
		err = fmt.Errorf("cannot tell the format of %s. Use a name that ends in .gif, .svg, .png or .json", *out)
	case *steps && extension != ".svg" && extension != ".png":
		err = errors.New("-steps needs -o NAME.svg or -o NAME.png")
	case allSteps && *press > 0:
		err = errors.New("a GIF and -steps show every step, so leave out -press")
	case *width < 280 || *width > 1400:
		err = errors.New("the width must be from 280 to 1400")
	case *press > 0 && extension == ".json":
		err = errors.New("previews begin before the first press, so leave out -press")
	case *press < 0:
		err = errors.New("-press cannot be negative")
	case *out != "" && !*steps:
		err = checkRenderOutput(*out)
	}
	var text string
	var picture []byte
	if err == nil {
		text, err = read(rest[0], s.In)
	}
	if err == nil {
		spec := figure.Spec{Controls: *controls, Title: *title, Script: text}
		f.Visit(func(given *flag.Flag) { // The script's view line takes precedence over the flag's default.
			if given.Name == "view" {
				spec.View = *view
			}
		})
		if allSteps {
			return figureExit(rest[0], text, renderSteps(spec, *out, *width, s), s)
		}
		picture, err = resultWithinBudget(func() ([]byte, error) {
			return drawFigure(spec, *press, *width, extension, s.Err)
		})
	}
	switch {
	case err != nil:
	case *out == "":
		_, err = s.Out.Write(picture)
	default:
		err = os.WriteFile(*out, picture, 0o644)
	}
	return figureExit(rest[0], text, err, s)
}

// figureExit prints what is wrong with a figure's script, if anything, and returns the exit code.
func figureExit(file, text string, err error, s Streams) int {
	if mistake := (*figure.Mistake)(nil); errors.As(err, &mistake) && mistake.Line > 0 {
		_, _ = fmt.Fprintf(s.Err, "%s:%d: %s\n    %s\n", file, mistake.Line+blankLines(text), mistake.Text, mistake.Source)
		return bad
	} else if err != nil {
		_, _ = fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
		return usage
	}
	return ok
}

// runFigure plays a figure's script to its end, for export.
func runFigure(file string, s Streams) (*runner.Result, int) {
	text, err := read(file, s.In)
	var f *figure.Figure
	if err == nil {
		f, err = resultWithinBudget(func() (*figure.Figure, error) {
			return pressed(figure.Spec{View: "console", Script: text}, -1)
		})
	}
	if err != nil {
		return nil, figureExit(file, text, err, s)
	}
	return &runner.Result{World: f.World()}, ok
}

// blankLines counts those at the start of a file. A figure numbers its lines from the first that has text.
func blankLines(text string) int {
	return strings.Count(text[:len(text)-len(strings.TrimLeft(text, " \t\r\n"))], "\n")
}

// pressed checks all of a script, and returns the figure after some of its buttons, or after all if presses is -1.
func pressed(spec figure.Spec, presses int) (*figure.Figure, error) {
	if _, err := figure.Check(spec); err != nil {
		return nil, err
	}
	f, err := figure.New(spec)
	if err == nil && presses < 0 {
		presses = f.Buttons()
	}
	for n := 0; err == nil && n < presses; n++ {
		err = f.Press(n)
	}
	return f, err
}

// drawFigure returns the file that an extension asks for.
func drawFigure(spec figure.Spec, presses, width int, extension string, warnings io.Writer) ([]byte, error) {
	f, err := pressed(spec, presses)
	switch {
	case err != nil:
		return nil, err
	case extension == ".json":
		return json.Marshal(f.Previews())
	case extension == ".png":
		var out bytes.Buffer
		p := f.Picture(float64(width))
		err = raster.PNG(&out, p.Shapes, p.Size, 2*width)
		return out.Bytes(), errors.Join(err, warnOfMissingLetters(warnings, p.Shapes))
	}
	return []byte(f.SVG(float64(width))), nil
}
