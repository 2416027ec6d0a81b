package script

import (
	"slices"
	"strings"
)

// Defaults are the values of preset, version and tcp-backoff for a text that leaves them out, as on a config line.
//
// These three defaults follow the real world, so they change. A stored run therefore names all three itself. A stored
// script is someone's own text, so it is stored together with the Defaults of its day. Decoders fill in what older data
// leaves out, and the simulation never knows how old a run is.
type Defaults string

const (
	// CurrentDefaults apply to whatever is typed or opened from a file.
	CurrentDefaults Defaults = "preset=etcd version=3.7 tcp-backoff=true"

	// FormerDefaults apply to data that was stored without saying, up to model 0.11.
	FormerDefaults Defaults = "preset=article version=3.6 tcp-backoff=false"
)

// HealsAtOnce reports whether a preset has an ideal network, so that tcp-backoff is off unless it is asked for.
func HealsAtOnce(preset string) bool { return preset == "article" || preset == "raft" }

// Missing returns the defaults that some settings leave out.
func (d Defaults) Missing(given []Pair) (missing []Pair) {
	own := pairsIn(string(d))
	preset := valueOf("preset", own)
	if valueOf("hosts", given) != "" || valueOf("sites", given) != "" {
		preset = "etcd" // Machines and data centers have always had etcd's timings.
	}
	if chosen := valueOf("preset", given); chosen != "" {
		preset = chosen
	}
	backoff := valueOf("tcp-backoff", own)
	if HealsAtOnce(preset) {
		backoff = "false"
	}

	for _, p := range []Pair{
		{Key: "preset", Value: preset},
		{Key: "version", Value: valueOf("version", own)},
		{Key: "tcp-backoff", Value: backoff},
	} {
		isGiven := slices.ContainsFunc(given, func(other Pair) bool { return other.Key == p.Key })
		if !isGiven && p.Value != "" {
			missing = append(missing, p)
		}
	}
	return missing
}

// Pin writes the defaults into each config line of a text that leaves them out, so that it keeps its meaning today.
// The text can be a lesson or a walkthrough, with variables and mistakes. Under today's defaults, it does not change.
func (d Defaults) Pin(text string) string {
	if d == CurrentDefaults {
		return text
	}

	lines := strings.Split(text, "\n")
	chosen := pairsOfChoices(lines)
	for i, line := range lines {
		if !IsConfigLine(line) {
			continue
		}

		settings, _, _ := strings.Cut(continued(lines[i:]), " #")
		given := pairsIn(settings)
		if strings.Contains(settings, " $") { // A choice may supply a whole setting, and none can appear twice.
			given = append(given, chosen...)
		}
		lines[i] = strings.Replace(line, "config", Config{Pairs: d.Missing(given)}.String(), 1)
	}
	return strings.Join(lines, "\n")
}

// IsConfigLine reports whether a line begins with config. In a drill, that can follow a cause such as [B].
func IsConfigLine(line string) bool {
	words := strings.Fields(line)
	if len(words) > 1 && strings.HasPrefix(words[0], "[") && strings.HasSuffix(words[0], "]") {
		words = words[1:]
	}
	return len(words) > 0 && words[0] == "config"
}

// continued returns the first line, joined with those that continue it after a backslash.
func continued(lines []string) string {
	var whole strings.Builder
	for _, line := range lines {
		part, continues := strings.CutSuffix(strings.TrimSpace(line), `\`)
		whole.WriteString(part + " ")
		if !continues || whole.Len() > maxConfigBytes {
			break
		}
	}
	return whole.String()
}

// maxConfigBytes is far more than any config line takes. It keeps a text of nothing but such lines cheap to read.
const maxConfigBytes = 4096

// pairsOfChoices returns the settings with a default that the choice lines of a text have among their values.
func pairsOfChoices(lines []string) (pairs []Pair) {
	for _, line := range lines {
		if !strings.HasPrefix(strings.TrimSpace(line), "choice ") {
			continue
		}
		for _, p := range pairsIn(string(CurrentDefaults)) {
			if strings.Contains(line, p.Key+"=") && valueOf(p.Key, pairs) == "" {
				pairs = append(pairs, p)
			}
		}
	}
	return pairs
}

func pairsIn(text string) (pairs []Pair) {
	for word := range strings.FieldsSeq(text) {
		if key, value, is := strings.Cut(word, "="); is {
			pairs = append(pairs, Pair{Key: key, Value: value})
		}
	}
	return pairs
}

func valueOf(key string, pairs []Pair) string {
	i := slices.IndexFunc(pairs, func(p Pair) bool { return p.Key == key })
	if i < 0 {
		return ""
	}
	return pairs[i].Value
}
