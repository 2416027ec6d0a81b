package input

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestAViewersTimeIsRemoved(t *testing.T) {
	lines := []string{jsonLine,
		"2026-03-02 09:14:07.120000 W | wal: sync duration of 1.8s, expected less than 1s",
		"2026-03-02 09:14:07.120000 I | rafthttp: peer b2 became active",
		"2026-03-02T09:14:07.120Z\twarn\twal/wal.go:805\tslow fdatasync",
		"raft2026/03/02 09:14:07 INFO: a1 is starting a new election at term 2",
		"E0302 09:14:07.120000 1 status.go:71] etcdserver: no leader"}
	stamps := []string{"3/2/2026 9:14:07 PM", "3/2/2026, 9:14:07\u202fPM", "02.03.2026 21:14:07", "21:14:07",
		"2026-03-02 21:14:07.474", "2026/3/2 下午9:14:07", "Mar 2, 2026 @ 21:14:07.474", "Mon, Mar 2 2026 9:14:07 pm",
		"[2026-03-02 21:14:07]", "2026-03-02 09:14:07 PM", "2026-03-02T21:14:07+01:00"}
	for _, line := range lines {
		_, want := read(t, line)
		for _, stamp := range stamps {
			for _, gap := range []string{"", " ", "\t"} {
				_, got := read(t, stamp+gap+line)
				if len(got) != 1 || got[0].Message != want[0].Message || want[0].Server && got[0] != want[0] {
					t.Errorf("%s: got %+v, want %+v", stamp+gap+line, got, want)
				}
			}
		}
	}
}

func TestAnArrayIsReadLikeItsRecords(t *testing.T) {
	records := []string{jsonLine, `{"level":"info","ts":7,"msg":"a  \"]}, b","steps":[{"x":[1]}]}`, jsonLine}
	_, want := read(t, strings.Join(records, "\n"))
	compact := "[" + strings.Join(records, ",") + "]"
	indent := func(s string) string {
		var b bytes.Buffer
		if err := json.Indent(&b, []byte(s), "", "  "); err != nil {
			t.Fatal(err)
		}
		return b.String()
	}
	var exported []string
	for _, record := range records {
		exported = append(exported, `{"timestamp":1,"line":`+strconv.Quote(record)+"}")
	}
	for _, content := range []string{compact, indent(compact), "[\n" + strings.Join(records, ",\n") + "\n]",
		strings.ReplaceAll(indent(compact), "},\n  {", "}, {"), strings.TrimSuffix(indent(compact), "\n]"),
		indent("[" + strings.Join(exported, ",") + "]"), `{"logs":` + compact + "}", strings.Join(records, ",\n")} {
		r, got := read(t, content)
		if !slices.Equal(got, want) || r.Counts != (Counts{Log: max(3, strings.Count(content, "\n")+1)}) {
			t.Errorf("%s\ngot %+v and %+v", content, got, r.Counts)
		}
	}
}

func TestAnArrayHidesNothing(t *testing.T) {
	const many = 2 * lineMax / len(jsonLine)
	for content, want := range map[string]Counts{
		"[" + strings.Repeat(jsonLine+",", many) + `{"other":1}]`:      {Log: many, Unknown: 1},
		"[" + jsonLine + "] noise":                                     {Log: 1, Unknown: 1},
		"[" + jsonLine[:len(jsonLine)-9] + "\n" + jsonLine + "\nnoise": {Log: 2, Unknown: 1},
	} {
		if r, _ := read(t, content); r.Counts != want {
			t.Errorf("%.300s: got %+v, want %+v", content, r.Counts, want)
		}
	}
}
