package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/raster"
)

// render draws a figure's script as a static picture.
func render(args []string, s Streams) int {
	f := flags("render", s)
	view := f.String("view", "cluster", "the view and its options, as in <etcd-scope>: "+
		strings.Join(figure.Views(), ", "))
	out := f.String("o", "", "the file to write: NAME.svg or NAME.png (default: SVG on stdout)")
	width := f.Int("width", figure.Wide, "the width in CSS pixels, from 280 to 1400; a PNG has twice as many")
	press := f.Int("press", 0, "how many of the script's buttons and steps to press first")
	rest, err := parse(f, args, 1)
	if err != nil {
		return usage
	}
	extension := strings.ToLower(filepath.Ext(*out))
	switch {
	case *out != "" && extension != ".svg" && extension != ".png":
		err = fmt.Errorf("cannot tell the format of %s. Use a name that ends in .svg or .png", *out)
	case *width < 280 || *width > 1400:
		err = errors.New("the width must be from 280 to 1400")
	case *press < 0:
		err = errors.New("-press cannot be negative")
	}
	var text string
	var picture []byte
	if err == nil {
		text, err = read(rest[0], s.In)
	}
	if err == nil {
		picture, err = drawFigure(figure.Spec{View: *view, Script: text}, *press, *width, extension == ".png")
	}
	switch {
	case err != nil:
	case *out == "":
		_, err = s.Out.Write(picture)
	default:
		err = os.WriteFile(*out, picture, 0o644)
	}
	if mistake := (*figure.Mistake)(nil); errors.As(err, &mistake) && mistake.Line > 0 {
		_, _ = fmt.Fprintf(s.Err, "%s:%d: %s\n    %s\n", rest[0], mistake.Line+blankLines(text), mistake.Text, mistake.Source)
		return bad
	} else if err != nil {
		_, _ = fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
		return usage
	}
	return ok
}

// blankLines counts those at the start of a file. A figure numbers its lines from the first that has text.
func blankLines(text string) int {
	return strings.Count(text[:len(text)-len(strings.TrimLeft(text, " \t\r\n"))], "\n")
}

// drawFigure checks all of a script, and draws the figure after some of its buttons.
func drawFigure(spec figure.Spec, presses, width int, png bool) ([]byte, error) {
	if _, err := figure.Check(spec); err != nil {
		return nil, err
	}
	f, err := figure.New(spec)
	for n := 0; err == nil && n < presses; n++ {
		err = f.Press(n)
	}
	switch {
	case err != nil:
		return nil, err
	case png:
		var out bytes.Buffer
		p := f.Picture(float64(width))
		err = raster.PNG(&out, p.Shapes, p.Size, 2*width)
		return out.Bytes(), err
	}
	return []byte(f.SVG(float64(width))), nil
}
