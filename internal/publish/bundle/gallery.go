package bundle

import (
	_ "embed"
	"fmt"
	"math"
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/internal/publish/pages"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/still"
)

// exhibit is a run that the gallery shows with a picture of its end. Its link skips the setup and plays the action.
type exhibit struct {
	ID, Title, About            string
	view, config, setup, action string // semicolons separate the lines of a script
}

const (
	twoWrites = "put replicas 3;run 1s;put image v1;run 1s"
	threePods = "controlplane start;run 2s;kubectl create deployment web --image=nginx --replicas=3;run 5s"
)

var exhibits = []exhibit{
	{"scale", msg.Mark("From kubectl to a running pod"),
		msg.Mark("One command, and every write that it sets off in etcd."),
		"kubernetes", "", threePods, "kubectl scale deployment web --replicas=4;run 5s"},
	{"outage", msg.Mark("Kubernetes without a quorum"),
		msg.Mark("Two members crash. kubectl hangs, and the pods keep running."),
		"kubernetes", "", threePods, "crash n2;crash n3;kubectl scale deployment web --replicas=4;run 4s"},
	{"failover", msg.Mark("The leader crashes"),
		msg.Mark("The others elect a new one, and no write is lost."),
		"cluster", "", twoWrites, "crash n1;run 3s;put image v2 --endpoint n2;run 1s"},
	{"split", msg.Mark("A write on the wrong side"),
		msg.Mark("The old leader accepts a write that it can never commit."),
		"cluster", "members=5", twoWrites,
		"split n1,n2,c1 | n3,n4,n5,c2;put image v2 --endpoint n1;run 3s;put image v3 --client c2 --endpoint n3;run 1s"},
	{"history", msg.Mark("What compaction keeps"),
		msg.Mark("Old values go, unless a later read could still need them."),
		"keys", "", twoWrites, "put image v2;run 1s;put replicas 5;run 1s;put image v3;run 1s;compaction 5;run 1s"},
	{"watcher", msg.Mark("A watcher falls behind"),
		msg.Mark("It loses its connection, and the history that it needs is compacted."),
		"watches", "", "watch image --client c2;run 1s;" + twoWrites + ";split c2 | n1,n2,n3,c1;run 30s",
		"put image v2;run 1s;put image v3;run 1s;put image v4;run 1s;compaction 6;run 1s"},
	{"full", msg.Mark("The database fills up"),
		msg.Mark("Twenty keys are enough, if nothing compacts their history."),
		"disk", "quota=16MiB", twoWrites, "load 100/s --val-size 20000 --key-space-size 20;run 9s;load off;run 1s"},
	{"leader-disk", msg.Mark("A slow disk on the leader"),
		msg.Mark("The followers are fast, but the write waits all the same."),
		"latency", "", twoWrites, "disk n1 slow 10;load 20/s --endpoint n1;run 5s"},
	{"culprit", msg.Mark("Find the slow member"),
		msg.Mark("Writes still succeed. The metrics show which disk is in trouble."),
		"metrics", "", "load 20/s --endpoint n1;run 5s", "disk n2 slow 200;run 8s"},
}

// publish adds the exhibit's picture to files, and returns the fragment of its link.
func (e *exhibit) publish(files map[string][]byte) (string, error) {
	setup := strings.ReplaceAll("run 100ms;timeout n1;run 1s;"+e.setup+";", ";", "\n")
	if e.config != "" {
		setup = "config " + e.config + "\n" + setup
	}
	before, err := record(setup)
	if err != nil {
		return "", err
	}
	run, err := record(setup + strings.ReplaceAll(e.action, ";", "\n"))
	if err != nil {
		return "", err
	}
	run.UI.Panel = e.view
	svg, err := still.SVG(run, run.At, scene.Size{W: 1060, H: 500},
		still.Budget{Turns: math.MaxInt, Bytes: math.MaxUint64})
	if err != nil {
		return "", err
	}
	files["gallery-"+e.ID+".svg"] = []byte(svg)
	fragment, err := link.Encode(run)
	const leadIn = sim.Second / 2 // how long before the action the link starts to play
	return link.Playing(fragment, before.At-leadIn), err
}

// topics group the scenarios by their names. Each goes to the first one that matches.
var topics = [...][2]string{
	{"Kubernetes", "^kube-|api-server"},
	{msg.Mark("Backups and disasters"), "^disaster-|restore|hashkv"},
	{msg.Mark("Compaction and size"), "compaction|defrag|quota|limits"},
	{msg.Mark("Watches"), "watch|progress"},
	{msg.Mark("Leases and locks"), "lease|keep-alive|lock|^elect$|sleeping"},
	{msg.Mark("Load and latency"), "load|latency|disks"},
	{msg.Mark("Raft, clients and faults"), ""},
}

//go:embed gallery.html
var galleryPage string

const galleryPath = pages.GalleryPath

// addGallery adds the page and its pictures. Other sites link to its anchors.
func addGallery(files map[string][]byte, site *layout.Site, scripts, lessons []scenario) (err error) {
	type group struct {
		Title string
		List  []scenario
	}
	var groups []group
	for _, topic := range topics {
		g, names := group{Title: topic[0]}, regexp.MustCompile(topic[1])
		var rest []scenario
		for _, s := range scripts {
			if names.MatchString(s.Name) {
				g.List = append(g.List, s)
			} else {
				rest = append(rest, s)
			}
		}
		groups, scripts = append(groups, g), rest
	}
	links := make([]string, len(exhibits))
	for i := range exhibits {
		links[i], err = exhibits[i].publish(files)
		if err != nil {
			return fmt.Errorf("%s: %w", exhibits[i].ID, err)
		}
	}
	files[galleryPath], err = site.Render(pages.Gallery(), galleryPage,
		map[string]any{"Exhibits": exhibits, "Links": links, "Groups": groups, "Lessons": lessons})
	return err
}
