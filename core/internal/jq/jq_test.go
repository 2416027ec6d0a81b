package jq

import (
	"strings"
	"testing"
)

func TestKeysKeepTheirOrder(t *testing.T) {
	const input = `{"z":1,"m":{"y":2,"b":3},"a":4}`
	for program, want := range map[string]string{
		`.`:                                      input,
		`.m.y = 5`:                               `{"z":1,"m":{"y":5,"b":3},"a":4}`,
		`.c = 0 | del(.m)`:                       `{"z":1,"a":4,"c":0}`,
		`{name: .z, id: .a}`:                     `{"name":1,"id":4}`,
		`.m | {b, y}`:                            `{"b":3,"y":2}`,
		`[.m[]], (.m | map(. * 2))`:              "[2,3]\n[4,6]",
		`[..] | map(numbers)`:                    `[1,2,3,4]`,
		`[paths | join(".")]`:                    `["z","m","m.y","m.b","a"]`,
		`.m | to_entries[0].key`:                 `"y"`,
		`"\(.m)" == (.m | @json), .m | tostring`: "\"true\"\n" + `"{\"y\":2,\"b\":3}"`,
		`.m[] |= . + 1 | .m`:                     `{"y":3,"b":4}`,
		`[.z[]?], (.a *= 2 | .a)`:                "[]\n8",
	} {
		if got, stderr, _, refusal := (Command{Program: program}).Run(input); got != want+"\n" {
			t.Errorf("%s: got %q %s %v, want %s", program, got, stderr, refusal, want)
		}
	}
}

func TestTimeIsTheRuns(t *testing.T) {
	c := Command{Program: `now | ., todate, strflocaltime("%H:%M %Z")`, NullInput: true, Now: "1767225695.5"}
	if got, _, _, _ := c.Run(""); got != "1767225695.5\n\"2026-01-01T00:01:35Z\"\n\"00:01 UTC\"\n" {
		t.Errorf("got %q", got)
	}
}

func TestEndlessWorkIsRefused(t *testing.T) {
	const long, much = "runs this long", "this much data"
	for program, want := range map[string]string{
		`try last(repeat(1)) catch 0`:                     long,
		`"x" * 1e9`:                                       much,
		`["x"] | .[0] *= 1e9`:                             much,
		`reduce range(40) as $i ("x"; . + .)`:             much,
		`reduce range(40) as $i (0; [., .]) | tojson`:     much,
		`reduce range(40) as $i ("x"; "\(.)\(.)")`:        much,
		`reduce range(40) as $i (99999999999; . * .)`:     much,
		`reduce range(1000) as $i (0; [.])`:               much,
		`.[400000000] = 1`:                                much,
		`setpath([400000000]; 1)`:                         much,
		`pick(.[400000000])`:                              much,
		`fromstream([[400000000], 1], [[400000000]])`:     much,
		`[range(9999) | ""] | join("x" * 999999)`:         much,
		`[[range(9999)], (range(9999) | [])] | transpose`: much,
		`1 | sin`:              "the jq function sin",
		`pow(2; 0.5)`:          "fractional exponent",
		`"a" | test("(?=a)")`:  "lookaround",
		`import "a" as a; 1`:   "module",
		`def _sim_weigh: .; 1`: "module",
	} {
		_, stderr, _, refusal := Command{Program: program, NullInput: true}.Run("")
		if refusal == nil || !strings.Contains(refusal.What, want) {
			t.Errorf("%s: got %v %s, want %q", program, refusal, stderr, want)
		}
	}
}
