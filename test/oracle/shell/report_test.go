package shell

import (
	"fmt"
	"strings"
)

// Generators for counting, summing and ranking by a column.

// table makes up rows of a key, a name and two numbers.
func (g gen) table() string {
	var b strings.Builder
	for range g.IntN(9) {
		fmt.Fprintf(&b, "%s/registry/%s/x%d%s%s %s %s\n", pick(g, "", "", " "), pick(g, "pods", "events", "Leases"),
			g.IntN(3), pick(g, " ", "  ", "\t"), pick(g, "a", "b", "A", "10"),
			pick(g, "1", "20", "3", "-4", "2.5", "007", "x", "1e2"),
			pick(g, "1K", "2.5M", "900", "3G", "0"))
	}
	return b.String()
}

func (g gen) sortByColumn() []string {
	argv := append([]string{"sort"}, g.some("-r", "-u", "-s", "-b", "-f", pick(g, "-n", "-h"))...)
	argv = append(argv, pick(g, []string{}, []string{}, []string{"-t/"}, []string{"-t", " "})...)
	for range g.IntN(3) {
		argv = append(argv, "-k"+pick(g, "1", "2", "3", "4", "2,2", "3,3", "3,3n", "3nr", "4,4h", "2,3f", "1,1r", "7"))
	}
	return argv
}

func (g gen) awkReport() []string {
	return append(append([]string{"awk"}, pick(g, []string{}, []string{}, []string{"-F/"}, []string{"-v", "OFS=,"})...),
		pick(g, `{ s += $3 } END { print s, NR }`, `{ s += $3 } END { if (NR) printf "%.2f %d\n", s / NR, s; else print "none" }`,
			`{ n[$2]++ } END { print n["a"] + 0, n["b"], ("A" in n) }`, `!seen[$2]++`, `$3 > 2`, `$3 == 7 || $2 ~ /^[ab]$/`,
			`{ n[$2] += $3 } END { for (k in n) { c++; t += n[k] }; print c, t }`, `$3 > max { max = $3; at = $1 } END { print at, max }`,
			`BEGIN { print "start" } NR % 2 { next } { print $(NF-1), $3 * 1.5, -$3, $3 / 3 }`,
			`{ n = split($1, p, "/"); print n, p[3], substr(p[n], 2), length($1), int($3) }`,
			`{ for (i = 1; i <= NF; i++) w += length($i) } END { print w }`, `NR == 2 { exit 3 } END { print NR }`,
			`{ printf("%-8s|%5s|%03d|%g%%\n", $2, $3, NR, $3) }`, `{ print ($3 < 3 ? "low" : "high"), $3 ^ 2, $2 $3 }`,
			`BEGIN { FS = "/"; OFS = "-" } { k = $2 "/" $3; c[k, 1]++; print k, c[k, 1] }`))
}
