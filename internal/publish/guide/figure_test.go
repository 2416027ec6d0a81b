package guide

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/figure"
)

func durationsIn(text string) (list []time.Duration) {
	for word := range strings.FieldsSeq(text) {
		d, err := time.ParseDuration(strings.TrimPrefix(strings.Trim(word, "[],"), "zoom:"))
		if err == nil {
			list = append(list, d)
		}
	}
	return list
}

func TestASliderOfTimesIsVisibleOnItsTimeline(t *testing.T) {
	slider := regexp.MustCompile(`(?m)^slider .*`)
	for _, p := range realGuide(t).Pages {
		for _, s := range p.figures {
			scales, values := durationsIn(s.spec.View), durationsIn(slider.FindString(s.spec.Script))
			if !strings.HasPrefix(s.spec.View, "timeline") || scales == nil || values == nil {
				continue
			}
			travel, axis := slices.Max(values)-slices.Min(values), slices.Min(scales)
			if travel < axis/20 {
				t.Errorf("%s, figure %s: the slider covers %v on an axis of %v; add a zoom", p.Path, s.id, travel, axis)
			}
		}
	}
}

func TestTheAdviceOnElectionTimeoutsHoldsForOtherSeeds(t *testing.T) {
	pages := realGuide(t).Pages
	chapter := slices.IndexFunc(pages, func(p *Page) bool { return p.Path == "guide/leader-election.html" })
	for seed := 1; seed <= 10; seed++ {
		spec := pages[chapter].figure("timeout").spec
		spec.Script = strings.Replace(spec.Script, "\n", fmt.Sprintf(" seed=%d\n", seed), 1)
		if _, err := figure.Check(spec); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
	}
}
