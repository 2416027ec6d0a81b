// Package curltest sends HTTP requests to a simulated member through curl, to compare it with a real one.
package curltest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Exchange is a request with its normalized response: the body, a space and the status.
type Exchange struct {
	Method, Path, Body, Response string

	Authorization string `json:",omitempty"` // the header, which may contain a TokenName
}

// Cluster is a run with one member, n1.
type Cluster struct {
	t      *testing.T
	world  *world.World
	tokens Tokens
}

const maxTurns = 1 << 30

// New starts a run with a version of etcd, such as "3.6".
func New(t *testing.T, version string) *Cluster {
	t.Helper()
	cfg, err := config.Parse([]config.Pair{
		{Key: "members", Value: "1"}, {Key: "preset", Value: "etcd"}, {Key: "version", Value: version},
		{Key: "auth-token-ttl", Value: strconv.Itoa(TokenTTL)},
	})
	if err != nil {
		t.Fatal(err)
	}
	w, err := world.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(10*sim.Second, maxTurns)
	return &Cluster{t: t, world: w}
}

// Shell returns what a command prints within a second, with its errors and notes.
func (c *Cluster) Shell(line string) string {
	c.t.Helper()
	w := c.world
	first := w.Console().Printed().Len()
	if err := w.Do(script.Shell{Text: line}); err != nil {
		c.t.Fatalf("%s: %v", line, err)
	}
	w.Advance(w.Now()+sim.Second, maxTurns)
	if v := w.Broken(); v != nil {
		c.t.Fatalf("%s: %v", line, v)
	}

	var b strings.Builder
	for i := first; i < w.Console().Printed().Len(); i++ {
		p := w.Console().Printed().Ref(i)
		out, err, _ := p.Text()
		b.WriteString(out + err)
		for _, note := range p.Notes() {
			b.WriteString("note: " + note + "\n")
		}
	}
	return b.String()
}

var note = regexp.MustCompile(`note: .*\n`)

// Send returns the normalized response to a request.
func (c *Cluster) Send(e Exchange) string {
	c.t.Helper()
	first := c.world.Journal().Next()
	body := "'" + strings.ReplaceAll(e.Body, "'", `'\''`) + "'"
	line := "curl -s -m 0.9 -w ' %{http_code}' -X " + e.Method + " 'n1:2379" + e.Path + "' --data-raw " + body
	if e.Authorization != "" {
		line += " -H 'Authorization: " + c.tokens.Expand(e.Authorization) + "'"
	}
	out := c.Shell(line)
	for i := first; i < c.world.Journal().Next(); i++ {
		if event := c.world.Journal().At(i).Client; event != nil && event.Phrase().String() == "" {
			c.t.Errorf("%v has an event without a description", e)
		}
	}
	return c.tokens.Learn(Normalize(note.ReplaceAllString(out, "")))
}

var (
	// protojson adds spaces that depend on the build, so that nobody relies on its exact output.
	unstableSpace = strings.NewReplacer("\u00a0", " ", `, "`, `,"`, ", {", ",{", "  ", " ")
	// These depend on when the database was last committed, or on the clock.
	timedField = regexp.MustCompile(`("(?:dbSize|dbSizeInUse|raftIndex|raftAppliedIndex)":)"\d+"|"\d+"(,"grantedTTL")`)
	// etcd keeps these in maps, or sorts them by the clock.
	unorderedList = regexp.MustCompile(`"(?:keys|leases|alarms|errors)":\[[^]]*`)
)

// Normalize removes from a response what differs between two real servers.
func Normalize(response string) string {
	response = timedField.ReplaceAllString(unstableSpace.Replace(response), `$1"N"$2`)
	return unorderedList.ReplaceAllStringFunc(response, func(field string) string {
		name, list, _ := strings.Cut(field, "[")
		return name + "[" + strings.Join(slices.Sorted(strings.SplitSeq(list, ",")), ",")
	})
}
