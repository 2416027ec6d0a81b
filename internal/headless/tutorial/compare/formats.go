package compare

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// What differs between two correct runs of each command.

// format describes a command's output. The zero format varies in nothing.
type format struct {
	fields     []field
	tables     []table
	properties []string            // of its JSON or its fields format, in lower case and without underscores
	frames     []func(string) bool // lines that a page may leave out, such as a table's borders
	rows       []pattern           // lines that come in any order, as those of tables do

	addresses bool // it prints those of members
	unordered bool // its lists, and the objects in its JSON arrays, come in any order
	repeats   bool // it prints the same line for as long as it runs
	leaders   bool // it says which members lead
}

type pattern = func() *regexp.Regexp

// field is a part of a line. If the expression has a group, that is the part.
type field = pattern

// table has the shape of each of its columns that varies, or nil for one that must be the same.
type table struct {
	columns []pattern
	sorted  bool // its rows have a fixed order
}

func whole(expression string) pattern { return lazy.Regexp(`^(?:` + expression + `)$`) }

const (
	idShape       = `[0-9a-f]{12,16}`
	durationShape = `(?:[\d.]+(?:[nµμum]?s|m|h))+`
	sizeShape     = `[\d.]+ ?(?:[kMGT]i?B|B)`
	versionShape  = `v?3\.\d+(?:\.\d+[\w.+-]*)?`
	timeShape     = `\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[\d.]*(?:Z| ?[+-]\d\d:?\d\d)?`
)

var (
	anID     = whole(idShape)
	aNumber  = whole(`-?\d+`)
	aHash    = whole(`[0-9a-f]{1,10}`)
	aSize    = whole(sizeShape)
	aVersion = whole(versionShape + `|`)
	aBool    = whole(`true|false`)

	ids      = lazy.Regexp(`\b(?:[0-9]{17,20}|` + idShape + `)\b`)
	times    = lazy.Regexp(timeShape)
	took     = lazy.Regexp(`(?i)\btook ?=? ?(` + durationShape + `)`)
	versions = lazy.Regexp(`\bv?3\.\d+\.\d+[\w.+-]*`)

	border        = whole(`[+┌├└][-+|─┬┼┴┐┤┘]+`)
	healthCheck   = whole(`\[[+-]\].*`)
	metricComment = whole(`# (?:HELP|TYPE) .*`)
)

func isBorder(text string) bool { return border().MatchString(text) }

func isMetricComment(text string) bool { return metricComment().MatchString(text) }

func isPrompt(text string) bool { return strings.Contains(text, "assword of ") }

// header is what every response has. The revision is among them because a page rarely shows all of its writes.
var header = []string{"clusterid", "memberid", "raftterm", "revision", "id", "lease"}

// leaderColumn is the position of IS LEADER in the output of endpoint status.
const leaderColumn = 8

var (
	membersFormat = format{addresses: true, unordered: true, properties: header, frames: frames(isBorder),
		tables: []table{{columns: []pattern{anID, nil, nil, nil, nil, nil}}}}
	changeFormat = format{addresses: true, unordered: true, properties: header, fields: []field{ids}}
	healthFormat = format{addresses: true, unordered: true, properties: []string{"took"}, frames: frames(isBorder),
		fields: []field{took}, rows: []pattern{lazy.Regexp(`^\S+ is (?:un)?healthy: `)},
		tables: []table{{columns: []pattern{nil, nil, whole(durationShape), nil}}}}
	statusFormat = format{addresses: true, unordered: true, leaders: true, frames: frames(isBorder),
		properties: append([]string{"version", "storageversion", "dbsize", "dbsizeinuse", "leader", "raftindex",
			"raftappliedindex"}, header...),
		tables: []table{{columns: []pattern{nil, anID, aVersion, aVersion, aSize, aSize, whole(`\d+%`), quota, aBool, nil,
			aNumber, aNumber, aNumber, nil, nil, nil}}}}
	hashFormat = format{addresses: true, unordered: true, frames: frames(isBorder),
		properties: append([]string{"hash", "hashrevision"}, header...),
		tables:     []table{{columns: []pattern{nil, aNumber, aNumber}}}}
	snapshotFormat = format{frames: frames(isBorder),
		properties: []string{"hash", "revision", "totalkey", "totalsize", "keys", "size", "version"},
		tables:     []table{{columns: []pattern{aHash, aNumber, aNumber, aSize, aVersion}, sorted: true}}}
	ownSnapshotFormat = format{frames: frames(isBorder), properties: []string{"hash", "totalsize", "size", "version"},
		tables: []table{{columns: []pattern{aHash, nil, nil, aSize, aVersion}, sorted: true}}}
	leaseFormat = format{properties: header, repeats: true, unordered: true, rows: []pattern{anID},
		fields: []field{lazy.Regexp(`^(?:lease )?(` + idShape + `)\b`), lazy.Regexp(`remaining\((\d+)s\)`)}}
	versionFormat = format{fields: []field{lazy.Regexp(`(?i)version:? (` + versionShape + `)$`),
		lazy.Regexp(`^(?:Git SHA|Go Version|Go OS/Arch): (.*)`)}}
	// systemFormat is for the programs that describe machines, containers and certificates.
	systemFormat = format{addresses: true, fields: []field{times, versions, lazy.Regexp(`\b[0-9a-f]{12,}\b`),
		lazy.Regexp(`\b` + sizeShape + `\b`), lazy.Regexp(`\b\d+ (?:second|minute|hour|day|week|month)s?\b`)}}
	kubectlFormat = format{addresses: true, properties: []string{"uid", "resourceversion"},
		fields: []field{times, versions, lazy.Regexp(` ((?:\d+[smhdy]){1,2})(?: |$)`),
			lazy.Regexp(`^\S+(-[0-9a-z]{8,10}-[0-9a-z]{5})(?: |$)`)}}

	// quota is the default, which the first releases of 3.6 print as zero.
	quota = whole(`0 B|2\.1 GB`)
)

func frames(list ...func(string) bool) []func(string) bool { return list }

// etcdctlFormats are by subcommand. Those that only print keys, values and fixed words are not listed.
var etcdctlFormats = map[string]format{
	"member list": membersFormat, "member": changeFormat, "move-leader": changeFormat, "alarm": changeFormat,
	"endpoint health": healthFormat, "endpoint status": statusFormat, "endpoint hashkv": hashFormat,
	"snapshot status": snapshotFormat, "snapshot save": versionFormat, "version": versionFormat,
	"lease":  leaseFormat,
	"defrag": {addresses: true, fields: []field{lazy.Regexp(`\](\. took .*|)$`)}, rows: []pattern{whole(`Finished .*`)}},
	"check":  {fields: []field{lazy.Regexp(`(?:Throughput is|took|Stddev is) ([\d.]+)`)}},
	"hashkv": {fields: []field{lazy.Regexp(`^\d+, \d+`)}},
	"watch":  {fields: []field{lazy.Regexp(`^progress notify: (\d+)$`)}},
	"txn":    {frames: frames(func(text string) bool { return codeblock.TransactionHeading(text) >= 0 })},
	"user":   {frames: frames(isPrompt)},
}

// sample is a metric and its value, unless that is a setting or a state that the page determines.
var (
	sample       = lazy.Regexp(`^(?:etcd|grpc|go|process|os|promhttp|apiserver)_\w+(?:\{.*\})? ([\d.e+-]+)$`)
	settledGauge = lazy.Regexp(`^etcd_(?:server_(?:has_leader|is_learner|quota_backend_bytes|version|id|go_version|` +
		`feature_enabled)|cluster_version)\b`)
)

func curlFormat(words codeblock.Words) format {
	switch {
	case words.Mentions("/metrics"):
		return format{addresses: true, fields: []field{sample, ids, lazy.Regexp(`version="([^"]*)"`)},
			frames: frames(isMetricComment)}
	case words.Mentions("/readyz"), words.Mentions("/livez"):
		return format{rows: []pattern{healthCheck}}
	case words.Mentions("/version"):
		return format{properties: []string{"etcdserver", "etcdcluster", "storage"}}
	case words.Mentions("/maintenance/"):
		return merge(statusFormat, hashFormat)
	case words.Mentions("/cluster/"), words.Mentions("/members"):
		return changeFormat
	case words.Mentions("/timetolive"):
		return format{properties: append([]string{"ttl"}, header...)}
	}
	return format{properties: append([]string{"token"}, header...)}
}

func etcdctlFormat(words codeblock.Words, ownData bool) format {
	operands := words.Operands()
	f, found := etcdctlFormats[operands.At(0)+" "+operands.At(1)]
	if !found {
		f = etcdctlFormats[operands.At(0)]
	}
	if ownData && words.Is("etcdutl", "snapshot", "status") {
		return ownSnapshotFormat
	}
	// In the simple format, JSON is a user's value.
	layout := words.Flag("-w") + words.Flag("--write-out")
	if layout == "json" || layout == "fields" || words.Has("-wjson") {
		return merge(f, format{properties: header})
	}
	f.properties = nil
	return f
}

// formatOf returns what can vary in the output of a command's calls.
func formatOf(context Context) (f format) {
	calls := context.Calls
	var loose format
	printsData := false
	for i, c := range calls {
		isFilter := i > 0 && calls[i-1].Piped
		switch program := c.Program(); {
		case isFilter && program == "jq" && slices.Contains(f.properties, selectedProperty(c.Operands().At(0))):
			f.fields = append(slices.Clip(f.fields), scalar)
		case c.Substituted && !slices.ContainsFunc(calls[i:], echoes), isFilter && !c.Is("etcdctl"):
		case program == "etcdctl", program == "etcdutl":
			f = merge(f, etcdctlFormat(c.Words, context.OwnData))
			printsData = printsData || c.Is("etcdctl", "get") || c.Is("etcdctl", "watch") || c.Is("etcdctl", "txn")
		case program == "etcd":
			f = merge(f, versionFormat)
		case program == "curl":
			f = merge(f, curlFormat(c.Words))
		case program == "ls":
			f.fields = append(slices.Clip(f.fields), longListing, totalBlocks)
		case program == "dd":
			f.fields = append(slices.Clip(f.fields), copyingSpeed)
		case program == "du":
			f.fields = append(slices.Clip(f.fields), diskUsage)
		case program == "kubectl", program == "k":
			loose = merge(loose, kubectlFormat)
		case slices.Contains(systemPrograms, program), c.Mentions("/etc/kubernetes/"):
			loose = merge(loose, systemFormat)
		}
	}
	if printsData { // The loose formats could match a part of a user's value.
		return f
	}
	return merge(f, loose)
}

var (
	lastProperty = lazy.Regexp(`\.(\w+)$`)
	scalar       = whole(`"?[\w.]*\d[\w.]*"?`)
)

// selectedProperty returns the property that a jq filter ends with, as a format names it.
func selectedProperty(filter string) string {
	return strings.ToLower(strings.NewReplacer(".", "", "_", "").Replace(lastProperty().FindString(filter)))
}

func echoes(c codeblock.Call) bool { return !c.Substituted && (c.Is("echo") || c.Is("printf")) }

var systemPrograms = strings.Fields("crictl date docker journalctl kubeadm openssl podman ps sha256sum ss systemctl")

var (
	longListing  = lazy.Regexp(`^[-dl]([-rwxst]{9}\S* \d+ \S+ \S+ \S+ \S+ \d+ [\d:]+) `)
	totalBlocks  = lazy.Regexp(`^total (\S+)$`)
	copyingSpeed = lazy.Regexp(`^\d+ bytes .*copied, (.*)`)
	diskUsage    = lazy.Regexp(`^([\d.]+[KMG]?) `)
)

func merge(a, b format) format {
	return format{fields: slices.Concat(a.fields, b.fields), tables: slices.Concat(a.tables, b.tables),
		properties: slices.Concat(a.properties, b.properties), frames: slices.Concat(a.frames, b.frames),
		rows: slices.Concat(a.rows, b.rows), addresses: a.addresses || b.addresses, unordered: a.unordered || b.unordered,
		repeats: a.repeats || b.repeats, leaders: a.leaders || b.leaders}
}
