package narrate_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/pace"
)

// visitor does what a curious person would do on the page: a few actions, with pauses of any length between them.
type visitor struct {
	*rand.Rand
	w      *world.World
	values int
}

// An action is some lines. Between two of them, a line "wait" lets the cluster settle. These words are filled in:
//
//	LEADER, FOLLOWER, MEMBER, OTHER   a member; OTHER differs from MEMBER
//	REST                              every member but the leader
//	NEW                               the next member to add
//	RECOVER                           the lines that restore every member from a backup
//	KEY, VALUE, REVISION, RULE, MESSAGE
var (
	requests = []string{"put KEY VALUE", "put KEY VALUE --endpoint LEADER", "put KEY VALUE --endpoint MEMBER --client c2",
		"get KEY", "get KEY --consistency s --endpoint MEMBER", "del KEY", "watch KEY --client c3",
		"txn if 'version(\"KEY\") = \"0\"' then 'put KEY VALUE'", "load 5/s --update image --client c2", "load off",
		"compaction REVISION", "get KEY --rev 2"}
	faults = []string{"crash LEADER", "crash MEMBER", "crash FOLLOWER\ncrash LEADER", "stop LEADER", "pause LEADER",
		"pause MEMBER", "split LEADER | REST", "split LEADER | REST\nput KEY VALUE --endpoint LEADER\nwait\n" +
			"put KEY VALUE --endpoint FOLLOWER --client c2\nwait\nheal", "cut MEMBER > OTHER", "cut MEMBER - OTHER",
		"cut LEADER > FOLLOWER", "cut FOLLOWER > LEADER", "disk LEADER stall", "disk MEMBER stall", "disk MEMBER slow 30",
		"timeout MEMBER"}

	// Each run has one theme, whose actions are mixed in.
	themes = []struct {
		config  string
		setup   string
		actions []string
	}{
		{actions: requests},
		{config: "preset=etcd", actions: []string{"disk MEMBER full", "disk all slow 1000", "latency all 400ms",
			"latency all default", "drift MEMBER +30%\nwait\ndrift MEMBER 0%", "move-leader MEMBER --endpoint LEADER",
			"defrag --endpoint MEMBER", "disk all full\nput KEY VALUE"}},
		{config: "quota=128KiB", setup: "load 40/s --val-size 3000 --key-space-size 8 --client c2\nwait\nwait\nload off",
			actions: []string{"del /load/ --prefix", "compaction REVISION --physical", "defrag --cluster", "alarm disarm",
				"put KEY --size 40000", "defrag --endpoint MEMBER"}},
		{config: "members=3 snapshot-count=8 catch-up=2", setup: "settle",
			actions: []string{"member add NEW --learner", "member add NEW",
				"restart n4", "member promote n4", "member remove MEMBER", "member add NEW --learner\nwait\nrestart n4",
				"load 20/s --client c2\nwait\nload off"}},
		{actions: []string{"lock jobs --ttl 2 --client c2", "lock jobs --ttl 2", "elect scheduler web-1 --client c3",
			"lease grant 2", `shell 'etcdctl put /services/web-1 up --lease $(etcdctl lease grant 2 | cut -d" " -f2)'`,
			"cut c2 - n1\ncut c2 - n2\ncut c2 - n3", "cut c1 > MEMBER", "pause c2", "resume c2", "interrupt --client c2",
			"cut c3 - n1\ncut c3 - n2\ncut c3 - n3", "unwatch --client c3", "watch KEY --rev 1 --client c3",
			"watch KEY --filter-put --client c3", "del jobs/ --prefix --client c3"}},
		{actions: []string{"rule off RULE", "rule off RULE", "rule off RULE\nwait\nrule on RULE"}},
		{config: "preset=raft", actions: []string{"rule off RULE", "hold MESSAGE", "drop MESSAGE", "deliver MESSAGE",
			"duplicate MESSAGE", "delay MESSAGE 200ms", "timeout MEMBER\ntimeout OTHER"}},
		{config: "preset=raft LOGS", actions: []string{"timeout MEMBER", "put KEY VALUE"}},
		{config: "preset=etcd", actions: []string{"snapshot save backup.db", "crash MEMBER\nwipe MEMBER",
			"crash MEMBER\nwipe MEMBER\nrestart MEMBER",
			"crash MEMBER\nwipe MEMBER\nrestart MEMBER --initial-cluster-state existing",
			"settle\ncrash FOLLOWER\nwipe FOLLOWER\nmember remove FOLLOWER\nsettle\nmember add FOLLOWER",
			"settle\ncrash FOLLOWER\nmember remove FOLLOWER\nsettle\nmember add FOLLOWER",
			"snapshot save backup.db\nwait\nput KEY VALUE\nwait\nRECOVER", "corrupt MEMBER KEY broken"}},
		{config: "members=3", setup: "controlplane start\nwait\nwait", actions: []string{
			"kubectl create deployment web --image=nginx --replicas=2", "kubectl scale deployment web --replicas=3",
			"kubectl scale deployment web --replicas=1", "kubectl get pods", "kubectl delete deployment web", "crash a1",
			"restart a1", "pause a1", "resume a1", "cut a1 - n1", "informer add pods --count 100 --client c2",
			"kubectl create configmap cVALUE", "split LEADER | REST\nkubectl create configmap cVALUE",
			"disk FOLLOWER stall\nkubectl create configmap cVALUE"}},
	}
)

// withSites is a theme of its own, so that the seeds of the others keep their runs.
var withSites = struct{ placements, actions []string }{
	placements: []string{"sites=east:2,west:1 site-rtt=40ms", "sites=east:3,west:2 site-rtt=40ms", "sites=east:2,west:2",
		"sites=east:2,west:2,far:1 site-rtt=80ms,east-west:10ms", "sites=east:1,west:1,far:1 site-rtt=2ms",
		"sites=east:3,west:2,far:0 site-rtt=150ms"},
	actions: []string{"crash east", "crash west", "crash far", "restart east", "restart west", "restart far", "stop east",
		"split east | west", "split east | west,far", "split far | east,west", "cut east - west", "cut east > west",
		"mend east - west", "cut leader - west", "split leader | follower", "latency east - west 60ms",
		"latency east - west default", "pause west", "resume west", "disk west stall", "disk west ok",
		"move-leader MEMBER --endpoint LEADER", "place c1 west", "put KEY VALUE --client c2",
		"cut east - west\nput KEY VALUE\nwait\ncrash east\nwait",
		"cut east - west\ncrash east\nwait\ncrash n3\ncrash n4\nrestart n4 --force-new-cluster\nwait\nrestart east"},
}

// withPrograms is another such theme. Its programs are running from the start.
var withPrograms = struct {
	setup   string
	actions []string
}{
	setup: "watch /services/ --prefix --client c3\nregister /services/a up --ttl 3 --client c1\n" +
		"register /services/b up --ttl 2 --again --client c2\nwait",
	actions: []string{"split c1 | n1,n2,n3", "split c2 | n1,n2,n3", "split c1,c2 | n1,n2,n3\nwait\nwait\nheal",
		"split c3 | n1,n2,n3", "cut MEMBER > c2", "pause c1", "pause c2", "pause c1\nwait\nwait\nresume c1", "resume c1",
		"resume c2", "interrupt --client c2", "interrupt --kill --client c1", "interrupt --kill --client c2",
		"del /services/a --client c3", "register /services/a again --ttl 2 --client c2", "name c1 payments-1",
		"register /services/c up --ttl 2 --again --client c1", "lock jobs --ttl 2 --client c1\nwait\nlock jobs --client c2",
		"lock jobs --ttl 2 --client c2 -- sleep 20", "elect boss me --client c2", "del jobs/ --prefix --client c3",
		"crash n1\ncrash n2\nwait\nwait\nrestart n1\nrestart n2", "get /services/ --prefix --client c3",
		`shell 'L=$(etcdctl lease grant 2 | cut -d" " -f2); etcdctl put /services/d up --lease $L; ` +
			`etcdctl lease keep-alive $L &'`},
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

const (
	firstSeedWithSites    = 1 << 40
	firstSeedWithPrograms = 1 << 41
)

func randomTrial(seed uint64) trial {
	v := &visitor{Rand: newRandom(seed)}
	theme := themes[seed%uint64(len(themes))]
	if seed >= firstSeedWithPrograms {
		theme.config = pick(v.Rand, "members=3", "members=3 preset=article")
		theme.setup, theme.actions = withPrograms.setup, withPrograms.actions
	} else if seed >= firstSeedWithSites {
		theme.config, theme.setup, theme.actions = pick(v.Rand, withSites.placements...), "", withSites.actions
	}
	v.begin(seed, theme.config)
	if !v.w.Config().HasStart() {
		v.wait()
	}
	v.act(theme.setup)

	for range 2 + v.IntN(6) {
		v.act(pick(v.Rand, pick(v.Rand, requests, faults, v.repairs(), theme.actions, theme.actions)...))
		if v.IntN(3) > 0 {
			v.wait()
		} else {
			v.pass(sim.Time(v.Int64N(int64(pace.ElectionTimeout(v.w)) / pick[int64](v.Rand, 1, 10))))
		}
	}
	v.pass(pick[sim.Time](v.Rand, 1, 1, 6) * sim.Second) // Requests time out after five seconds.
	return trial{fmt.Sprint("-runs 1 -first ", seed), v.w.Config(), v.w.Tape(), v.w.Now()}
}

func (v *visitor) begin(seed uint64, settings string) {
	members := pick(v.Rand, 3, 3, 3, 3, 5, 5, 4, 2, 1)
	if strings.Contains(settings, "members=") {
		members = 3
		settings = strings.Replace(settings, "members=3", "", 1)
	}
	settings = strings.Replace(settings, "LOGS", v.givenLogs(members), 1)

	var pairs []config.Pair
	if !strings.Contains(settings, "sites=") {
		settings += fmt.Sprint(" members=", members)
	}
	for _, word := range strings.Fields(fmt.Sprint(settings, " clients=3 seed=", seed)) {
		key, value, _ := strings.Cut(word, "=")
		pairs = append(pairs, config.Pair{Key: key, Value: value})
	}
	cfg, err := config.Parse(pairs)
	if err == nil {
		v.w, err = world.New(cfg, nil)
	}
	if err != nil {
		panic(fmt.Sprint(pairs, ": ", err))
	}
}

// givenLogs returns logs that branch off from a common history, each with entries of a term of its own.
func (v *visitor) givenLogs(members int) (settings string) {
	history := []string{"1", "1", "2", "2"}
	for n := 1; n <= members; n++ {
		log := append([]string(nil), history[:1+v.IntN(len(history))]...)
		for range v.IntN(3) * v.IntN(2) {
			log = append(log, fmt.Sprint(2+n))
		}
		settings += fmt.Sprintf(" n%d.log=%s", n, strings.Join(log, ","))
	}
	return settings
}

// repairs returns ways to undo a fault of the run, and one that undoes them all.
func (v *visitor) repairs() (lines []string) {
	if len(v.w.Network().Rules()) > 0 {
		lines = append(lines, "heal")
	}
	for i, m := range v.w.Members() {
		switch {
		case m.Disk().Stalled || m.Disk().Full || m.Disk().Slow > 1:
			lines = append(lines, fmt.Sprint("disk n", i+1, " ok"))
		case !m.Up():
			lines = append(lines, fmt.Sprint("restart n", i+1))
		case m.Paused():
			lines = append(lines, fmt.Sprint("resume n", i+1))
		}
	}
	if lines == nil {
		return faults
	}
	return append(lines, strings.Join(lines, "\n"))
}

func (v *visitor) pass(span sim.Time) { v.w.Advance(v.w.Now()+span, math.MaxInt32) }

func (v *visitor) wait() {
	timeout := pace.ElectionTimeout(v.w)
	v.pass(3*timeout + sim.Time(v.Int64N(int64(3*timeout))))
}

func (v *visitor) act(action string) {
	const patience = 1000 // steps; a leader that is cut off or stalled may never send another message
	for range patience {
		if !strings.Contains(action, "MESSAGE") || len(v.w.InFlight()) > 0 || v.w.Leader() == nil ||
			len(v.w.Members()) == 1 || !v.w.Step() {
			break
		}
	}
	for line := range strings.Lines(v.filledIn(action)) {
		line = strings.TrimSpace(line)
		switch line {
		case "wait":
			v.wait()
			continue
		case "settle": // etcd changes its membership only once every member has been connected for five seconds.
			v.pass(6 * sim.Second)
			continue
		}
		for strings.Contains(line, "VALUE") {
			v.values++
			line = strings.Replace(line, "VALUE", fmt.Sprint(v.values), 1)
		}
		c, err := script.Parse(line)
		if err == nil {
			_ = v.w.Do(c) // A person also tries what does not apply.
		} else if len(v.w.Members()) > 2 {
			panic(fmt.Sprint(line, ": ", err))
		}
	}
}

func (v *visitor) filledIn(action string) string {
	members, leader := v.w.Members(), 0
	var rest []string
	var stop, start string
	for i, m := range members {
		if m == v.w.Leader() {
			leader = i
		}
		stop += fmt.Sprintf("crash n%d\n", i+1)
		start += fmt.Sprintf("\nrestart n%d", i+1)
	}
	name := func(i int) string { return fmt.Sprint("n", i%len(members)+1) }
	for i := 1; i < len(members); i++ {
		rest = append(rest, name(leader+i))
	}

	revision, message := int64(1), uint64(1)
	if members[leader].Up() {
		revision = members[leader].Store().Revision()
	}
	if flights := v.w.InFlight(); len(flights) > 0 {
		message = pick(v.Rand, flights...).ID
	}
	member := v.IntN(len(members))
	return strings.NewReplacer(
		"LEADER", name(leader), "FOLLOWER", name(leader+1), "MEMBER", name(member), "OTHER", name(member+1),
		"REST", strings.Join(rest, ","), "NEW", fmt.Sprint("n", len(members)+1),
		"RECOVER", stop+"snapshot restore backup.db"+start,
		"KEY", pick(v.Rand, "replicas", "replicas", "/config/limit"), "REVISION", fmt.Sprint(revision),
		"RULE", pick(v.Rand, rule.Switchable()...).String(), "MESSAGE", fmt.Sprint("m", message),
	).Replace(action)
}
