package registry_test

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// In these commands, # and @ are random members' numbers, % is the number of the step, and ? is a random partition.
const crowdingCommands = "put image v%;put image v% --endpoint n# --client c2;" +
	"put /registry/configmaps/default/settings a-rather-long-value-%;get image --endpoint n#;del image;" +
	"watch image --client c3;load 50/s --client c2;load off --client c2;" +
	"crash n#;crash leader;restart n#;restart n#;pause n#;resume n#;timeout n#;timeout n#;" +
	"split ?;split ?;split ?;heal;cut n# > n@;cut c1 - n#;disk n# slow 30;disk n# stall;disk all ok;" +
	"latency all 20ms;latency n# - n@ 150ms;latency n# > n@ 80ms;latency c1 - n# 40ms;corrupt n# image v0"

// randomSplit returns two or three sides, some of which may have clients.
func randomSplit(random *rand.Rand, members int) string {
	sides := make([][]string, 2+random.IntN(4)/3)
	join := func(name string) {
		side := random.IntN(len(sides))
		sides[side] = append(sides[side], name)
	}
	for i := range members {
		join(fmt.Sprint("n", i+1))
	}
	for i := range random.IntN(4) {
		join(fmt.Sprint("c", i+1))
	}

	var texts []string
	for _, side := range sides {
		if side != nil {
			texts = append(texts, strings.Join(side, ","))
		}
	}
	return strings.Join(texts, " | ")
}

// crowdedSetup returns the start of a run. Some runs have an API server, kubeadm's nodes or members with long names.
func crowdedSetup(members int, seed uint64) string {
	config := fmt.Sprintf("config preset=etcd members=%d clients=3 seed=%d", members, seed)
	switch (seed + uint64(members)) % 6 {
	case 3:
		return config + "\nrun 3s\napiserver add\ninformer add pods --client c3\nrun 1s"
	case 4:
		var peers []string
		for i := range members {
			peers = append(peers, fmt.Sprintf("control-plane-%d=https://10.0.0.1%[1]d:2380", i+1))
		}
		return config + " initial-cluster=" + strings.Join(peers, ",") + "\nrun 3s"
	case 5:
		if members <= 3 {
			return config + " hosts=kubeadm\nrun 8s"
		}
	}
	return config + "\nrun 3s"
}

// TestNoTextIsCrowdedOut is not parallel, because the language is the whole process's.
func TestNoTextIsCrowdedOut(t *testing.T) {
	po, err := os.ReadFile("../../../../../static/vi.po")
	if err != nil {
		t.Fatal(err)
	}
	first, _ := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)

	for language, messages := range map[string]string{"en": "", "vi": string(po)} {
		catalog, err := tr.Shared(messages)
		if err != nil {
			t.Fatal(err)
		}
		for members := 1; members <= 9; members++ {
			t.Run(fmt.Sprint(language, "-", members), func(t *testing.T) {
				defer tr.Hold(catalog)()
				for seed := first; seed < first+tier.Choose[uint64](1, 12); seed++ {
					checkRandomRun(t, messages, members, seed)
				}
			})
		}
	}
}

func checkRandomRun(t *testing.T, messages string, members int, seed uint64) {
	t.Helper()
	random, choices := rand.New(rand.NewPCG(seed, uint64(members))), strings.Split(crowdingCommands, ";")
	u, script := openSimulator(t, 1), crowdedSetup(members, seed)
	u.send(wire.Action{Kind: wire.Language, Text: messages})
	u.run(script)

	pictures := make([]*picture.Picture, len(stages))
	for step := range tier.Choose(16, 50) {
		line := strings.NewReplacer("#", fmt.Sprint(1+random.IntN(members)), "@", fmt.Sprint(1+random.IntN(members)),
			"%", fmt.Sprint(step), "?", randomSplit(random, members)).Replace(choices[random.IntN(len(choices))])
		wait := fmt.Sprintf("run %dus", 500<<random.IntN(13))
		u.send(wire.Action{Kind: wire.Do, Text: line}) // A command that does not apply changes nothing.
		u.send(wire.Action{Kind: wire.Do, Text: wait})
		script += "\n" + line + "\n" + wait

		for i, size := range stages {
			pictures[i] = u.drawAfter(pictures[i], size)
			checkLegible(t, pictures[i], size)
			checkMembersAreClear(t, pictures[i], size)
			checkWordsAreWhole(t, pictures[i], size)
			checkSidesAreLabeled(t, pictures[i], u.frame, size)
		}
		if t.Failed() {
			t.Fatalf("SEED=%d go test -run %s fails after:\n%s", seed, t.Name(), script)
		}
	}
}

// checkMembersAreClear fails if a member lies on another, or under a text that is not its own.
func checkMembersAreClear(t *testing.T, p *picture.Picture, size scene.Size) {
	t.Helper()
	const body = 0.75 // of the radius, without the timer
	l := p.Network
	for i, m := range l.Members {
		for _, other := range l.Members[:i] {
			if math.Hypot(m.At.X-other.At.X, m.At.Y-other.At.Y) < 2*l.R {
				t.Errorf("%v: %s lies on %s", size, m.Name, other.Name)
			}
		}
	}
	for _, s := range p.Shapes {
		for _, text := range labelsOf(&picture.Picture{Shapes: []scene.Shape{s}}) {
			for _, m := range l.Members {
				x := max(text.box.X-m.At.X, 0, m.At.X-text.box.X-text.box.W)
				y := max(text.box.Y-m.At.Y, 0, m.At.Y-text.box.Y-text.box.H)
				if s.ID != m.Name && math.Hypot(x, y) < body*l.R {
					t.Errorf("%v: %q lies on %s", size, text.text, m.Name)
				}
			}
		}
	}
}

// endsInAName matches a text that has been shortened within one of the keys, values or names of these runs.
var endsInAName = regexp.MustCompile(`(/|a-r|ima|sett|contro|manager, |kube|namespace|→ )[^,]*…$`)

// checkWordsAreWhole fails if a text ends in an ellipsis within our own words.
func checkWordsAreWhole(t *testing.T, p *picture.Picture, size scene.Size) {
	t.Helper()
	for _, l := range labelsOf(p) {
		if strings.HasSuffix(l.text, "…") && !endsInAName.MatchString(l.text) {
			t.Errorf("%v: %q is cut short", size, l.text)
		}
	}
}

// checkSidesAreLabeled fails if the placer has made room by leaving out which side has quorum. A phone has to say it
// only for clusters of the usual sizes.
func checkSidesAreLabeled(t *testing.T, p *picture.Picture, f *wire.Frame, size scene.Size) {
	t.Helper()
	if size == phoneStage && (len(f.Members) > 5 || len(f.Servers) > 0) {
		return
	}
	has := func(id string) bool {
		return slices.ContainsFunc(p.Shapes, func(s scene.Shape) bool { return s.ID == id })
	}
	for _, r := range p.Network.Regions {
		for _, name := range r.Members {
			if (r.Quorum || len(f.Groups) == 2) && has("side "+name) && !has("side label "+name) {
				t.Errorf("%v: nothing says whether the side of %s has quorum", size, name)
			}
		}
	}
}

func TestTheMiddleOfTheRingIsLeftToMessages(t *testing.T) {
	u := openSimulator(t, 5)
	u.run("latency all 20ms\nrun 1s\ncrash n1\nrun until leader != none within 5s\nrun 5ms")
	for _, size := range stages {
		p := u.draw(size)
		radius := math.Inf(1)
		distance := func(x, y float64) float64 { return math.Hypot(x-p.Network.Centre.X, y-p.Network.Centre.Y) }
		for _, m := range p.Network.Members {
			radius = min(radius, distance(m.At.X, m.At.Y)-p.Network.R)
		}

		var delays []string
		p.Shapes = slices.DeleteFunc(p.Shapes, func(s scene.Shape) bool { return s.Layer == scene.LayerMessages })
		for _, l := range labelsOf(p) {
			if distance(l.box.X+l.box.W/2, l.box.Y+l.box.H/2) < radius {
				t.Errorf("%v: %q is in the middle", size, l.text)
			}
			if strings.HasSuffix(l.text, "20 ms") {
				delays = append(delays, l.text)
			}
		}
		if !slices.Equal(delays, []string{"each link: 20 ms"}) {
			t.Errorf("%v: the delays are %q", size, delays)
		}
	}
}
