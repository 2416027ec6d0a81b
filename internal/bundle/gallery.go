package bundle

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/runner"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/still"
)

// scenario is a script as the gallery shows it.
type scenario struct {
	Name  string // of the file: "leader-crash"
	Title string // "Leader crash"
	About string // the comment at the script's head
	Run   string // the link's fragment of what it does, which plays from the beginning
	Still string // the name of a picture of it
	svg   string
}

// chapter is some scenarios under a heading.
type chapter struct {
	Title     string
	Scenarios []scenario
}

// chapters are found by how a file's name begins; the last takes what is left.
var chapters = []struct{ title, prefix string }{
	{"Kubernetes: what goes wrong between API server and etcd, and what helps", "kube-"},
	{"Disaster and repair", "disaster-"}, {"etcd, from an election to compaction", ""},
}

// first are the scripts that the gallery begins with; the others follow by name.
var first = []string{"write", "election", "leader-crash", "partition", "watch", "kube-create", "kube-deployment",
	"kube-relist"}

// gallery makes a page with every script of a folder as a simulator to play with, and the lines that embed it. Their
// pictures are written beside it, and a list of the runs.
func gallery(folder, beside string) ([]byte, error) {
	files, err := filepath.Glob(filepath.Join(folder, "*.etcd"))
	if err != nil {
		return nil, err
	}
	rank := func(file string) int {
		at := slices.Index(first, strings.TrimSuffix(filepath.Base(file), ".etcd"))
		return (at + len(first) + 1) % (len(first) + 1) // those that are not in the list come last
	}
	slices.SortStableFunc(files, func(a, b string) int { return rank(a) - rank(b) })
	list := make([]chapter, len(chapters))
	for _, file := range files {
		s, err := read(file)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		if err := os.WriteFile(filepath.Join(beside, s.Still), []byte(s.svg), 0o644); err != nil {
			return nil, err
		}
		for i, c := range chapters {
			if strings.HasPrefix(s.Name, c.prefix) {
				list[i].Title, list[i].Scenarios = c.title, append(list[i].Scenarios, s)
				break
			}
		}
	}
	runs := map[string]string{} // <etcd-scope scenario="…"> looks them up here
	for _, c := range list {
		for _, s := range c.Scenarios {
			runs[s.Name] = s.Run
		}
	}
	data, err := json.Marshal(runs)
	if err == nil {
		err = os.WriteFile(filepath.Join(beside, "scenarios.json"), data, 0o644)
	}
	if err != nil {
		return nil, err
	}
	last := len(list) - 1
	list = append([]chapter{list[last]}, list[:last]...) // etcd itself comes first
	var out bytes.Buffer
	err = page.Execute(&out, map[string]any{"Chapters": list, "Lessons": lessonsIn(beside)})
	return out.Bytes(), err
}

// lessonsIn returns the names and titles of the lessons that are published in a folder; it may have none.
func lessonsIn(dir string) (list []scenario) {
	index, _ := os.ReadFile(filepath.Join(dir, "lessons", "en", "index.txt"))
	for line := range strings.Lines(string(index)) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 5)
		list = append(list, scenario{Name: words[0], Title: words[len(words)-1]})
	}
	return list
}

// picture is the size that stills are drawn for, and settled how long after a command they show what it does.
var picture = scene.Size{W: 860, H: 430}

const settled = 60 * sim.Millisecond

// read carries a script out: a link holds what its commands came to, not what it waited for.
func read(file string) (scenario, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return scenario{}, err
	}
	name := strings.TrimSuffix(filepath.Base(file), ".etcd")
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
	if err != nil {
		return scenario{}, err
	}
	middle := run.At
	if n := len(run.Tape); n > 0 { // at the end all may be well again
		middle = run.Tape[n/2].At + settled
	}
	svg, err := still.SVG(run, middle, picture, still.Budget{Turns: 20_000_000, Bytes: 4 << 30})
	if err != nil {
		return scenario{}, err
	}
	title := strings.ReplaceAll(strings.TrimPrefix(strings.TrimPrefix(name, "kube-"), "disaster-"), "-", " ")
	return scenario{name, strings.ToUpper(title[:1]) + title[1:], about(string(text)),
		link.Playing(fragment, 0), "still-" + name + ".svg", svg}, nil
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

var page = template.Must(template.New("gallery").Parse(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="Runs of etcd and of a Kubernetes API server to play with, each with the code to embed it.">
<title>Gallery · etcdscope</title>
<link rel="icon" href="icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="gallery.css">
<script src="etcd-scope.js" defer></script>
</head>
<body>
<header><a href="./">etcdscope</a><h1>Gallery</h1>
<p>Each of these is a run of the simulator: play it, stop it, change it. The lines below it put it into your own page.</p>
<nav aria-label="Chapters">{{range $i, $c := .Chapters}}<a href="#chapter-{{$i}}">{{$c.Title}}</a>{{end}}
{{if .Lessons}}<a href="#lessons">Lessons</a>{{end}}</nav></header>
<main>{{range $i, $c := .Chapters}}
<section aria-labelledby="chapter-{{$i}}"><h2 id="chapter-{{$i}}">{{$c.Title}}</h2>{{range $c.Scenarios}}
<article id="{{.Name}}"><h3><a href="#{{.Name}}">{{.Title}}</a></h3><p>{{.About}}</p>
<etcd-scope run="{{.Run}}" title="{{.Title}}" controls="basic" load="click" label="Play: {{.Title}}"><a
 href="./{{.Run}}"><img src="{{.Still}}" alt="Open “{{.Title}}” in etcdscope" width="860" height="430" loading="lazy"></a></etcd-scope>
<details><summary>Put it into your page</summary><pre tabindex="0">&lt;etcd-scope run="{{.Run}}" controls="basic" title="{{.Title}}"&gt;&lt;/etcd-scope&gt;
&lt;script src="https://YOUR-HOST/etcd-scope.js" defer&gt;&lt;/script&gt;</pre></details></article>{{end}}
</section>{{end}}{{with .Lessons}}
<section aria-labelledby="lessons"><h2 id="lessons">Lessons</h2>
<p>Each asks a question that its run decides.
Your page receives an event when a reader has reached the goal.</p>{{range .}}
<article id="{{.Name}}"><h3><a href="./#lesson/{{.Name}}">{{.Name}}: {{.Title}}</a></h3>
<etcd-scope lesson="{{.Name}}" title="{{.Title}}" height="720" load="click" label="Take {{.Name}} here"></etcd-scope>
<details><summary>Put it into your page</summary>
<pre tabindex="0">&lt;etcd-scope lesson="{{.Name}}" height="720" title="{{.Title}}"&gt;&lt;/etcd-scope&gt;
&lt;script src="https://YOUR-HOST/etcd-scope.js" defer&gt;&lt;/script&gt;</pre></details></article>{{end}}
</section>{{end}}</main>
</body>
</html>
`))
