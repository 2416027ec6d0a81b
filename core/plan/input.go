package plan

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Input is a plan as someone entered it. Pods, pod updates and reads follow the size of the cluster unless they were
// given, in the proportions of the preset.
type Input struct {
	Plan Plan
	Size string // the preset that it starts from

	given [len(Fields)]bool
}

// ParseInput reads text such as "size=small&nodes=80". An empty value is the same as none, if the field can follow the
// size of the cluster.
func ParseInput(text string) (Input, error) {
	preset := Sizes[1]
	in := Input{Plan: preset.Plan, Size: preset.Name}
	for word := range strings.SplitSeq(text, "&") {
		key, value, _ := strings.Cut(word, "=")
		i := fieldIndex(key)
		from := slices.IndexFunc(Sizes[:], func(z Size) bool { return z.Name == value })
		switch {
		case key == "size" && from >= 0:
			preset = Sizes[from]
			in = Input{Plan: preset.Plan, Size: preset.Name}
		case i >= 0 && value == "" && Fields[i].follows():
			in.given[i] = false
		case i >= 0:
			if err := Fields[i].Set(&in.Plan, value); err != nil {
				return in, err
			}
			in.given[i] = true
		case word != "":
			return in, invalid("plan", msg.New("a list of its fields, or size=small, medium, large or etcd"),
				strconv.Quote(word))
		}
	}
	for _, d := range dependents {
		if i := fieldIndex(d.key); !in.given[i] {
			Fields[i].scale(&in.Plan, preset.Plan, &Fields[fieldIndex(d.on)])
		}
	}
	return in, in.Plan.Validate()
}

// dependents are the fields that follow another one, in the order in which they are calculated.
var dependents = [...]struct{ key, on string }{{"pods", "nodes"}, {"changes", "pods"}, {"reads", "nodes"}}

func fieldIndex(key string) int {
	return slices.IndexFunc(Fields[:], func(f Field) bool { return f.Key == key })
}

func (f *Field) follows() bool {
	return slices.ContainsFunc(dependents[:], func(d struct{ key, on string }) bool { return d.key == f.Key })
}

// scale sets the field in the proportion that it has to another one in the preset, rounding up. A preset without
// Kubernetes has no such proportion, so the default's is added to it.
func (f *Field) scale(p *Plan, preset Plan, on *Field) {
	base := int64(0)
	if *on.in(&preset) == 0 {
		base, preset = *f.in(&preset), Default()
	}
	per := *on.in(&preset)
	*f.in(p) = min(base+(*f.in(&preset)**on.in(p)+per-1)/per, f.Most)
}

// Automatic reports whether a field was left to follow the size of the cluster.
func (in *Input) Automatic(f *Field) bool { return f.follows() && !in.given[fieldIndex(f.Key)] }

// String prints the input as ParseInput reads it. It leaves out the automatic fields.
func (in *Input) String() string {
	words := []string{"size=" + in.Size}
	for i := range Fields {
		if f := &Fields[i]; !in.Automatic(f) {
			words = append(words, f.Key+"="+f.Text(in.Plan))
		}
	}
	return strings.Join(words, "&")
}
