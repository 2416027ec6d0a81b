package input

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf16"
)

// seen is what a test wants to know of an entry.
type seen struct {
	At                    int64
	Origin, Message, Took string
	Server                bool
}

func read(t testing.TB, content string) (r *Reader, entries []seen) {
	t.Helper()
	r = &Reader{OnBlock: func(block string, _ Line) bool { return strings.Contains(block, "--name") }}
	r.OnFrame = func(*Entry) {}
	r.OnEntry = func(e *Entry) bool {
		entries = append(entries, seen{e.At, e.Origin, e.Message, e.Field("took"), e.Server})
		return false
	}
	if err := r.Read("test", strings.NewReader(content)); err != nil {
		t.Fatal(err)
	}
	return r, entries
}

var moment = time.Date(2026, 3, 2, 9, 14, 7, 120e6, time.UTC).UnixMicro()

const jsonLine = `{"level":"warn","ts":"2026-03-02T09:14:07.120Z","caller":"wal/wal.go:805","msg":"slow fdatasync",` +
	`"took":"1.8s","expected-duration":"1s"}`

func TestEveryFormatInEveryWrapperGivesTheSameEntry(t *testing.T) {
	const fields = `{"took": "1.8s", "expected-duration": "1s"}`
	formats := []string{
		jsonLine,
		strings.Replace(jsonLine, "09:14:07.120Z", "17:14:07.120+0800", 1),
		strings.Replace(jsonLine, `"2026-03-02T09:14:07.120Z"`, "1772442847.12", 1),
		jsonLine[:len(jsonLine)-9], // cut off by a pager
		"2026-03-02T09:14:07.120Z\twarn\twal/wal.go:805\tslow fdatasync\t" + fields,
		"2026-03-02T04:14:07.120-05:00    WARN    wal    wal/wal.go:805    slow fdatasync    " + fields,
		"2026-03-02 09:14:07.120000 W | wal: sync duration of 1.8s, expected less than 1s",
	}
	wrappers := []struct {
		origin string
		wrap   func(string) string
	}{
		{"", func(s string) string { return s }},
		{"", func(s string) string { return "> \x1b[33m" + s + "\x1b[0m" }},
		{"cp-1", func(s string) string { return "Mar 02 09:14:08 cp-1 etcd[820]: " + s }},
		{"cp-1", func(s string) string { return "Mar  2 09:14:08.000123 cp-1 k3s-arm64[820]: " + s }},
		{"cp-1", func(s string) string { return "févr. 16 16:02:03 cp-1 k3s[820]: " + s }},
		{"CP1", func(s string) string { return "2026-03-02T10:14:08+0100 CP1 etcd[820]: " + s }},
		{"cp-1.lan", func(s string) string { return "2026-03-02T09:14:08.5+00:00 cp-1.lan etcd: " + s }},
		{"", func(s string) string { return "2026-03-02T09:14:08.225562796Z " + s }},
		{"etcd-cp-1", func(s string) string { return "[pod/etcd-cp-1/etcd] 2026-03-02T09:14:08.225562796Z " + s }},
		{"etcd-1", func(s string) string { return "etcd-1  | " + s }},
		{"", func(s string) string { return "2026-03-02T17:14:08.111490788+08:00 stderr F " + s }},
		{"", func(s string) string {
			return "2026-03-02T09:14:08.1Z stderr P " + s[:45] + "\n2026-03-02T09:14:08.1Z stderr F " + s[45:]
		}},
		{"", func(s string) string {
			return `{"log":` + strconv.Quote(s+"\n") + `,"stream":"stderr","time":"2026-03-02T09:14:08.1Z"}`
		}},
		{"cp-1", func(s string) string {
			return `{"__REALTIME_TIMESTAMP":"1772442848000000","_HOSTNAME":"cp-1","MESSAGE":` + strconv.Quote(s) + `}`
		}},
	}
	for _, format := range formats {
		for _, w := range wrappers {
			r, got := read(t, w.wrap(format)+"\n")
			want := []seen{{moment, w.origin, "slow fdatasync", "1.8s", true}}
			if !reflect.DeepEqual(got, want) || r.Counts.Log != r.Counts.Total() {
				t.Errorf("%s\ngot %+v, %+v", w.wrap(format), got, r.Counts)
			}
		}
	}
}

func TestOtherShapesOfALogLine(t *testing.T) {
	for content, want := range map[string]int{
		"cp-1.log:12:" + jsonLine: 1,
		jsonLine + jsonLine:       2, // from files without a final newline
		strings.NewReplacer(`{`, "{\n  ", `,`, ",\n  ", `}`, "\n}\n").Replace(jsonLine): 1, // through jq
		"Mar 02 09:14:08 cp-1 etcd[820]: sync duration of 1.8s, expected less than 1s":  1,
		"{\n" + jsonLine: 1,
		strings.Repeat("x", 3*lineMax) + "\n" + jsonLine: 1,
	} {
		got := 0
		_, entries := read(t, content)
		for _, e := range entries {
			if e.Message == "slow fdatasync" && e.Took == "1.8s" && e.Server {
				got++
			}
		}
		if got != want {
			t.Errorf("%.200s\ngot %d entries, want %d", content, got, want)
		}
	}
}

func inUTF16(s string) (out string) {
	for _, unit := range utf16.Encode([]rune(s)) {
		out += string([]byte{byte(unit), byte(unit >> 8)})
	}
	return out
}

func TestEncodings(t *testing.T) {
	line := strings.Replace(jsonLine, "1.8s", "18µs", 1)
	for name, content := range map[string]string{
		"CRLF":               line + "\r\n" + line + "\r\n",
		"two marked files":   "\ufeff" + line + "\n\ufeff" + line,
		"UTF-16":             inUTF16("\ufeff" + line + "\r\n" + line),
		"UTF-16 after UTF-8": line + "\n" + inUTF16("\ufeff"+line+"\r\n"),
		"Latin-1":            line + "\n" + strings.Replace(line, "µ", "\xb5", 1),
	} {
		want := seen{moment, "", "slow fdatasync", "18µs", true}
		if _, got := read(t, content); !reflect.DeepEqual(got, []seen{want, want}) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestStatusOfEachVersionAndFormat(t *testing.T) {
	old := Status{Endpoint: "https://10.0.0.1:2379", ID: "8e9e05c52164694d", Version: "3.4.16", Size: 25e6, Leader: true,
		Index: 154, Applied: 153, Term: 2, ListsErrors: true}
	current := old
	current.Version, current.InUse, current.Quota, current.Leader, current.NoLeader = "3.6.5", 7.7e6, 2.1e9, false, true
	asJSON := old
	asJSON.InUse, asJSON.Cluster = 7.7e6, "ff"
	const object = `{"Endpoint":"https://10.0.0.1:2379","Status":{"header":{"cluster_id":255,` +
		`"member_id":10276657743932975437},"version":"3.4.16","dbSize":25000000,"leader":10276657743932975437,` +
		`"raftIndex":154,"raftTerm":2,"raftAppliedIndex":153,"dbSizeInUse":7700000}}`
	for content, want := range map[string]Status{
		"https://10.0.0.1:2379, 8e9e05c52164694d, 3.4.16, 25 MB, true, false, 2, 154, 153, ": old,
		"+---+\n| ENDPOINT | ID | VERSION |\n+---+\n" +
			"| https://10.0.0.1:2379 | 8e9e05c52164694d | 3.4.16 | 25 MB | true | false | 2 | 154 | 153 | |": old,
		"https://10.0.0.1:2379, 8e9e05c52164694d, 3.6.5, 3.6.0, 25 MB, 7.7 MB, 70%, 2.1 GB, false, false, 2, 154, 153, " +
			"etcdserver: no leader, , false": current,
		"| https://10.0.0.1:2379 | 8e9e05c52164694d | 3.6.5 | | 25 MB | 7.7 MB | 70% | 2.1 GB | false | false | 2 | 154 " +
			"| 153 | etcdserver: no | | false |\n| | | leader | |": current,
		"[" + object + "]": asJSON,
		"[\n" + strings.NewReplacer(`{`, "{\n", `,`, ",\n", `}`, "\n}", `":`, `": `).Replace(object) + "\n]": asJSON,
		"Failed to get the status of endpoint 10.0.0.1:2379 (context deadline exceeded)": {Endpoint: "10.0.0.1:2379",
			Failed: true},
	} {
		r, _ := read(t, content)
		if len(r.Statuses) != 1 || r.Counts.Etcdctl != r.Counts.Total() {
			t.Fatalf("%s\ngot %+v, %+v", content, r.Statuses, r.Counts)
		}
		want.Line = r.Statuses[0].Line
		if r.Statuses[0] != want {
			t.Errorf("%s\ngot %+v", content, r.Statuses[0])
		}
	}
}

func TestHealthMembersAndAlarms(t *testing.T) {
	const member = "ff cp-1 http://a:2380 http://a:2379,http://b:2379 true"
	for content, want := range map[string]string{
		"a:2379 is healthy: successfully committed proposal: took = 2.5ms": "a:2379 true 2500 ",
		"| a:2379 | true | 2.5ms | |":                                      "a:2379 true 2500 ",
		`[{"endpoint":"a:2379","health":true,"took":"2.5ms"}]`:             "a:2379 true 2500 ",
		"a:2379 is unhealthy: late":                                        "a:2379 false 0 late;late",
		"| a:2379 | false | 5s | late |":                                   "a:2379 false 5000000 late;late",
		`{"health":"false","reason":"RAFT NO LEADER"}`:                     " false 0 RAFT NO LEADER;RAFT NO LEADER",

		"ff, started, cp-1, http://a:2380, http://a:2379,http://b:2379, true":          member,
		"| ff | started | cp-1 | http://a:2380 | http://a:2379,http://b:2379 | true |": member,
		`{"header":{},"members":[{"ID":255,"name":"cp-1","peerURLs":["http://a:2380"],` +
			`"clientURLs":["http://a:2379","http://b:2379"],"isLearner":true}]}`: member,
		"ff, unstarted, , http://a:2380, , false": "ff  http://a:2380  false",

		`{"header":{},"alarms":[{"memberID":1,"alarm":1},{"memberID":1,"alarm":2}]}`: ";alarm:NOSPACE;alarm:CORRUPT",
	} {
		r, entries := read(t, content)
		got := ""
		for _, h := range r.Healths {
			got += fmt.Sprint(h.Endpoint, " ", h.Healthy, " ", h.Took, " ", h.Error)
		}
		for _, m := range r.Members {
			got += fmt.Sprint(m.ID, " ", m.Name, " ", m.PeerURLs, " ", m.ClientURLs, " ", m.Learner)
		}
		for _, e := range entries {
			got += ";" + e.Message
		}
		if got != want || r.Counts.Etcdctl != 1 {
			t.Errorf("%s\ngot %q, %+v", content, got, r.Counts)
		}
	}
}

func TestHistogramsOfSeveralMembersStayApart(t *testing.T) {
	scrape := func(fast int) string {
		return fmt.Sprintf(`# TYPE %[1]s histogram
%[1]s_bucket{le="0.032"} %[2]d
%[1]s_bucket{le="0.128"} 95
%[1]s_bucket{le="+Inf"} 100
%[1]s_sum 1.5
%[1]s_count 100
%[3]s{job="etcd"} 2.147483648e+09 1772442848000
go_goroutines NaN
`, WALFsync, fast, Quota)
	}
	r, _ := read(t, scrape(90)+scrape(10))
	if len(r.Histograms) != 2 || r.Counts != (Counts{Metrics: 16}) || r.Gauges[Quota][1].Value != 2<<30 {
		t.Fatalf("got %d histograms, %+v, %+v", len(r.Histograms), r.Counts, r.Gauges)
	}
	for i, want := range []int64{10, 90} {
		h := r.Histograms[i]
		if got, bucket := h.Above(30_000); got != want || bucket.Bound != 32_000 || h.Sum != 1_500_000 {
			t.Errorf("member %d: %d samples above %d µs, sum %d", i, got, bucket.Bound, h.Sum)
		}
	}
}

func TestEveryLineIsCountedOnce(t *testing.T) {
	r, _ := read(t, "hello\n\n"+jsonLine+"\netcd --name a \\\n  --data-dir b\n$ etcdctl alarm list\n"+
		"panic: oops\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:5 +0x1\nbye\n{\n\"a\": 1\n}\n")
	if want := (Counts{Log: 4, Etcdctl: 1, Flags: 2, Unknown: 6}); r.Counts != want {
		t.Errorf("got %+v, want %+v", r.Counts, want)
	}
	if len(r.Unknown) != examples || r.Unknown[0] != (Line{"test", 1, "hello"}) {
		t.Errorf("got %+v", r.Unknown)
	}
}

type endless struct{ read int }

func (e *endless) Read(p []byte) (int, error) {
	e.read += len(p)
	return copy(p, strings.Repeat("x", len(p))), nil
}

func TestTheLimitCoversAllFiles(t *testing.T) {
	r, _ := read(t, jsonLine)
	r.bytes += BytesMax - 10_000
	var file endless
	if err := r.Read("test", &file); !errors.Is(err, ErrTooLarge) || file.read > 2*lineMax {
		t.Errorf("got %v after %d bytes", err, file.read)
	}
}

// FuzzRead checks that no input panics, and that nothing that is passed on can control a terminal.
func FuzzRead(f *testing.F) {
	for _, seed := range []string{jsonLine, `{"msg":"a\u001b[2J\u009b\u202e\u12","level":"x"}`, "\x1b]0;title\a\x1b[",
		"| a:1 | 1 | 3.6 | 1 kB |\n| | x |", "Jan 2 15:04:05+07", "2026-03-02 09:14:07 W | ", `[{"Status":{"header":[`,
		"[\n" + jsonLine + ",\n\"\"]", "3/2/2026 9:14:07 PM+01", "a1: peerURLs=b", "a:2379, 12345, 6",
		"|", "raft2026/03/02 09:14:07 INFO: ", WALFsync + `_bucket{le="1e400"} 1`, `{"log":"{\"log\":\"\"}"}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, content string) {
		r := &Reader{OnBlock: func(string, Line) bool { return false }, OnFrame: func(*Entry) {}}
		r.OnEntry = func(e *Entry) bool {
			shown := e.Message + e.Origin + e.Field("error") + e.Line.Quote().Text
			if strings.ContainsFunc(shown, func(c rune) bool { return unicode.IsControl(c) && c != '\t' || c == 0x202e }) {
				t.Errorf("%q has control characters", shown)
			}
			return false
		}
		if err := r.Read("test", strings.NewReader(content)); errors.Is(err, io.EOF) {
			t.Error("the end of the file was reported as an error")
		}
	})
}
