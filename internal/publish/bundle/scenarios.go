package bundle

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/web/link"
)

// maxParallelRuns bounds the memory that the scripts take together.
const maxParallelRuns = 4

// scenario is a script or a lesson that an embed can name.
type scenario struct {
	Name  string // "leader-crash"
	About string
	Run   string // the fragment of a link that plays it

	Aliases []string // the IDs of the lessons that were merged into it
}

// WriteScenarios runs a directory of scripts and writes two lists of them: a page of links, and next to it
// scenarios.json, in which <etcd-scope scenario="NAME"> looks them up.
func WriteScenarios(scripts, file string) error {
	files, err := filepath.Glob(filepath.Join(scripts, "*.etcd"))
	if err != nil {
		return err
	}
	list := make([]scenario, len(files))
	var group errgroup.Group
	group.SetLimit(min(runtime.GOMAXPROCS(0), maxParallelRuns))
	for i, file := range files {
		group.Go(func() (err error) {
			if list[i], err = readScenario(file); err != nil {
				return fmt.Errorf("%s: %w", file, err)
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	runs := map[string]string{}
	for _, s := range list {
		runs[s.Name] = s.Run
	}
	data, err := json.Marshal(runs)
	if err != nil {
		return err
	}
	var page bytes.Buffer
	dir := filepath.Dir(file)
	if err := scenarioPage.Execute(&page, map[string]any{"Scripts": list, "Lessons": lessonsIn(dir)}); err != nil {
		return err
	}
	return errors.Join(os.WriteFile(file, page.Bytes(), 0o644),
		os.WriteFile(filepath.Join(dir, "scenarios.json"), data, 0o644))
}

// lessonsIn returns the lessons of the site in dir, which may have none.
func lessonsIn(dir string) (list []scenario) {
	const id, replaces, title = 0, 4, 6 // the columns of the catalog
	catalog, _ := os.ReadFile(filepath.Join(dir, "lessons", "en", "catalog.txt"))
	for line := range strings.Lines(string(catalog)) {
		if row := strings.Split(line, "\t"); len(row) > title {
			list = append(list, scenario{Name: row[id], About: row[title], Run: "#lesson/" + row[id],
				Aliases: strings.Fields(row[replaces])})
		}
	}
	return list
}

// readScenario runs a script, because a link holds timed commands and not the conditions that the script waits for.
func readScenario(file string) (scenario, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return scenario{}, err
	}
	statements, errs := script.ParseScript(string(text))
	if errs != nil {
		return scenario{}, errs
	}
	r, err := runner.Begin(statements, runner.Options{})
	if err != nil {
		return scenario{}, err
	}
	w := r.Run().World
	run := link.Run{Model: version.Model, At: w.Now()}
	cfg := w.Config()
	for _, p := range cfg.Pairs() {
		run.Config = append(run.Config, link.Pair(p))
	}
	for _, c := range w.Commanded() {
		run.Tape = append(run.Tape, link.Timed(c))
	}
	fragment, err := link.Encode(run)
	return scenario{Name: strings.TrimSuffix(filepath.Base(file), ".etcd"), About: about(string(text)),
		Run: link.Playing(fragment, 0)}, err
}

// about is the comment at the head of a script, without the line that names the version.
func about(text string) string {
	var words []string
	for line := range strings.Lines(text) {
		comment, is := strings.CutPrefix(line, "#")
		if !is {
			break
		}
		if comment = strings.TrimSpace(comment); !strings.HasPrefix(comment, "etcdscope ") {
			words = append(words, comment)
		}
	}
	return strings.Join(words, " ")
}

// scenarioPage is published as gallery.html. Other sites link to its anchors.
var scenarioPage = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en" class="g-page">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="Example runs of etcd and Kubernetes that you can play in the simulator or embed.">
<title>Example runs · etcdscope</title>
<link rel="icon" href="icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="guide.css">
</head>
<body class="g-body">
<header class="g-header"><a class="g-brand" href="./">etcdscope</a><a class="g-tool" href="guide/">Guide</a></header>
<div class="g-columns"><main class="g-text">
<h1>Example runs</h1>
<p>For live figures with explanations, read <a href="guide/">How etcd works</a>.</p>
<p>Each link below plays a run in the simulator. To embed one, write
<code>&lt;etcd-scope scenario="NAME"&gt;</code>, or <code>lesson="NAME"</code> for a lesson.</p>
{{template "list" .Scripts}}{{with .Lessons}}<h2 id="lessons">Lessons</h2>{{template "list" .}}{{end}}
</main></div>
</body>
</html>
{{define "list"}}<ul>{{range .}}
<li id="{{.Name}}"><a href="./{{.Run}}">{{.Name}}</a>: {{.About}}
{{- range .Aliases}}<span id="{{.}}"></span>{{end}}</li>{{end}}
</ul>{{end}}`))
