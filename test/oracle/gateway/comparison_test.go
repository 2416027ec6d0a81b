package gateway

import (
	"bytes"
	"cmp"
	"encoding/json"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/version"
	"go.etcd.io/etcd/server/v3/embed"

	"github.com/etcdscope/etcdscope/internal/testkit/curltest"
)

// comparison sends the same requests to a real member and a simulated one.
type comparison struct {
	t         *testing.T
	seed      uint64
	minor     string // the version of etcd
	generator *generator
	theirs    *embed.Etcd
	tokens    curltest.Tokens // of the real member
	ours      *curltest.Cluster
	sent      int
	recording bytes.Buffer
	file      string // for the recording
}

func newComparison(t *testing.T, filePrefix string) *comparison {
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	minor := version.Cluster(version.Version)
	theirs := start(t)
	return &comparison{
		t: t, seed: seed, minor: minor, theirs: theirs, ours: curltest.New(t, minor),
		generator: &generator{Rand: rand.New(rand.NewPCG(seed, 0)), member: uint64(theirs.Server.MemberID())},
		file:      "../../../core/internal/gateway/testdata/" + filePrefix + minor + ".jsonl",
	}
}

// compare returns the response to a request, and ends the test if the two differ.
func (c *comparison) compare(e curltest.Exchange) string {
	got := c.ours.Send(e)
	signed := e
	signed.Authorization = c.tokens.Expand(e.Authorization)
	e.Response = c.tokens.Learn(send(c.t, c.theirs, signed, strings.Count(got, "\n")))
	if got != e.Response {
		c.t.Fatalf("request %d: %s %s %s\nAuthorization: %s\nours:   %s\ntheirs: %s\n"+
			"Repeat with: make judges ETCD=%s SEED=%d",
			c.sent, e.Method, e.Path, e.Body, e.Authorization, got, e.Response, c.minor, c.seed)
	}

	if c.sent < recorded {
		if err := json.NewEncoder(&c.recording).Encode(e); err != nil {
			c.t.Fatal(err)
		}
	}
	c.sent++
	return got
}

// save writes the first exchanges to the file, if -record asks for that.
func (c *comparison) save() {
	if !*record {
		return
	}
	if err := os.WriteFile(c.file, c.recording.Bytes(), 0o644); err != nil {
		c.t.Fatal(err)
	}
}
