package bundle

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/web/link"
)

// maxParallelRuns bounds the memory that the scripts take together.
const maxParallelRuns = 4

// scenario is a script or a lesson that an embed can name.
type scenario struct {
	Name  string // "leader-crash"
	About string
	Run   string // the fragment of a link that plays it, or a lesson's address

	Aliases []string // the IDs of the lessons that were merged into it
}

// WriteScenarios runs a directory of scripts and writes two lists of them: a page of links, and next to it
// scenarios.json, in which <etcd-scope scenario="NAME"> looks them up.
func WriteScenarios(scripts, file string) error {
	dir := filepath.Dir(file)
	files, err := galleryFiles(&layout.Site{Bundle: &frontend.Bundle{}}, scripts, lessonsIn(dir))
	if err != nil {
		return err
	}
	page := files[galleryPath]
	delete(files, galleryPath)
	return errors.Join(os.WriteFile(file, page, 0o644), guide.Write(dir, files))
}

// galleryFiles returns the gallery, its pictures and scenarios.json.
func galleryFiles(site *layout.Site, scripts string, lessons []scenario) (map[string][]byte, error) {
	files, err := filepath.Glob(filepath.Join(scripts, "*.etcd"))
	if err != nil {
		return nil, err
	}
	list := make([]scenario, len(files))
	var group errgroup.Group
	group.SetLimit(min(runtime.GOMAXPROCS(0), maxParallelRuns))
	for i, file := range files {
		group.Go(func() (err error) {
			list[i], err = readScenario(file)
			if err != nil {
				return fmt.Errorf("%s: %w", file, err)
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	runs := map[string]string{}
	for _, s := range list {
		runs[s.Name] = s.Run
	}
	data, err := json.Marshal(runs)
	if err != nil {
		return nil, err
	}
	output := map[string][]byte{"scenarios.json": data}
	return output, addGallery(output, site, list, lessons)
}

// lessonsIn returns the lessons of the site in dir, which may have none.
func lessonsIn(dir string) (list []scenario) {
	const id, topic, replaces, title = 0, 3, 4, 6 // the columns of the catalog
	catalog, _ := os.ReadFile(filepath.Join(dir, "lessons", "en", "catalog.txt"))
	for line := range strings.Lines(string(catalog)) {
		row := strings.Split(line, "\t")
		if len(row) <= title {
			continue
		}
		section := "lessons/"
		if row[topic] == "drills" {
			section = "drills/"
		}
		list = append(list, scenario{Name: row[id], About: row[title], Run: section + row[id] + "/",
			Aliases: strings.Fields(row[replaces])})
	}
	return list
}

func readScenario(file string) (scenario, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return scenario{}, err
	}
	run, err := record(string(text))
	if err != nil {
		return scenario{}, err
	}
	fragment, err := link.Encode(run)
	return scenario{Name: strings.TrimSuffix(filepath.Base(file), ".etcd"), About: about(string(text)),
		Run: link.Playing(fragment, 0)}, err
}

// record runs a script, because a link holds timed commands and not the conditions that the script waits for.
func record(text string) (link.Run, error) {
	statements, errs := script.ParseScript(text)
	if errs != nil {
		return link.Run{}, errs
	}
	r, err := runner.Begin(statements, runner.Options{})
	if err != nil {
		return link.Run{}, err
	}
	w := r.Run().World
	run := link.Run{Model: version.Model, Config: link.ConfigOf(w.Config()), At: w.Now()}
	for _, c := range w.Commanded() {
		run.Tape = append(run.Tape, link.Timed(c))
	}
	return run, nil
}

// about is the comment at the head of a script, without the line that names the version.
func about(text string) string {
	var words []string
	for line := range strings.Lines(text) {
		comment, is := strings.CutPrefix(line, "#")
		if !is {
			break
		}
		comment = strings.TrimSpace(comment)
		if !strings.HasPrefix(comment, "etcdscope ") {
			words = append(words, comment)
		}
	}
	return strings.Join(words, " ")
}
