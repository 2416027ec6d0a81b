package cli

import (
	"bytes"
	"fmt"
	"image/png"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdscope/etcdscope/cmd/internal/animation"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/raster"
	"github.com/etcdscope/etcdscope/web/scene"
)

// filmJob writes all steps of a walkthrough: as one GIF, or as an SVG or a PNG for each.
type filmJob struct {
	file     string
	width    int
	progress io.Writer // a terminal, or io.Discard
	warnings io.Writer
}

const eraseLine = "\r\x1b[K"

func renderSteps(spec figure.Spec, file string, width int, s Streams) error {
	job := filmJob{file: file, width: width, progress: io.Discard, warnings: s.Err}
	if isTerminal(s.Err) {
		job.progress = unescaped(s.Err)
	}
	defer job.report("")
	return withinMaxBudget(func() error { return job.run(spec) })
}

func (j filmJob) report(format string, args ...any) {
	_, _ = fmt.Fprintf(j.progress, eraseLine+format, args...)
}

func (j filmJob) is(extension string) bool { return strings.EqualFold(filepath.Ext(j.file), extension) }

func (j filmJob) run(spec figure.Spec) error {
	j.report("Checking the script")
	if _, err := figure.Check(spec); err != nil {
		return err
	}
	film, err := figure.Record(spec, float64(j.width), j.is(".gif"), func(step, steps int) {
		j.report("Playing step %d of %d", step, steps)
	})
	if err != nil {
		return err
	}

	if j.is(".gif") {
		err = j.writeGIF(film)
	} else {
		err = j.writeStills(film)
	}
	if err != nil || j.is(".svg") {
		return err
	}

	var shapes []scene.Shape
	for n := range film.Len() {
		picture, _ := film.Frame(n)
		shapes = append(shapes, picture.Shapes...)
	}
	j.report("")
	return warnOfMissingLetters(j.warnings, shapes)
}

func (j filmJob) writeGIF(film *figure.Film) error {
	colors, pixels := film.GIFFormat()
	for {
		encoder := animation.New(colors)
		for n := range film.Len() {
			j.report("Drawing frame %d of %d", n+1, film.Len())
			picture, hold := film.Frame(n)
			painted, err := raster.Image(picture.Shapes, picture.Size, pixels)
			if err != nil {
				return err
			}
			encoder.Add(painted, hold)
		}
		data, err := encoder.Bytes()
		if err != nil {
			return err
		}
		if !film.Shrink(len(data)) {
			return os.WriteFile(j.file, data, 0o644)
		}
	}
}

func (j filmJob) writeStills(film *figure.Film) error {
	extension := filepath.Ext(j.file)
	names := make([]string, film.Len())
	for n := range names {
		names[n] = fmt.Sprintf("%s-%02d%s", strings.TrimSuffix(j.file, extension), n, extension)
		if err := checkRenderOutput(names[n]); err != nil {
			return err
		}
	}

	for n, name := range names {
		j.report("Drawing picture %d of %d", n+1, film.Len())
		data, err := j.still(film, n)
		if err != nil {
			return err
		}
		if err := os.WriteFile(name, data, 0o644); err != nil {
			return err
		}
	}
	return nil
}

func (j filmJob) still(film *figure.Film, n int) ([]byte, error) {
	if j.is(".svg") {
		return []byte(film.SVG(n)), nil
	}
	picture, _ := film.Frame(n)
	painted, err := raster.Image(picture.Shapes, picture.Size, 2*j.width)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = png.Encode(&out, painted)
	return out.Bytes(), err
}

func warnOfMissingLetters(w io.Writer, shapes []scene.Shape) error {
	missing, err := raster.Missing(shapes)
	if len(missing) > 0 {
		_, _ = fmt.Fprintf(w, "etcdscope: warning: the picture leaves out characters that its font lacks: %.40s\n"+
			"Render an SVG instead, or download the picture from the editor, which uses your browser's fonts.\n",
			string(missing))
	}
	return err
}
