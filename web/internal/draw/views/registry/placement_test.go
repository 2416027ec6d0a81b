package registry_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

// The tests in this file are about where things are drawn, because a true label in the wrong place misleads.

func pictureAt(t *testing.T, width float64, view, script string) *picture.Picture {
	t.Helper()
	f, err := figure.New(figure.Spec{View: view, Script: "config preset=etcd " + strings.ReplaceAll(script, " / ", "\n")})
	if err != nil {
		t.Fatal(err)
	}
	return &picture.Picture{Shapes: f.Picture(width).Shapes}
}

func labelBox(t *testing.T, p *picture.Picture, prefix string) scene.Rect {
	t.Helper()
	for _, l := range labelsOf(p) {
		if strings.HasPrefix(l.text, prefix) {
			return l.box
		}
	}
	t.Fatalf("no label starts with %q", prefix)
	return scene.Rect{}
}

func TestAWatcherIsNotCalledTooOldWhereItCouldResume(t *testing.T) {
	const script = "members=1 / apiserver add / kubectl create configmap settings / " +
		"informer add configmaps --client c2 / cut a1 - c2 / requests add update configmaps 1/s / run 130s"
	const cacheLabelInset = 12
	for _, width := range []float64{330, 610, 760} {
		p := pictureAt(t, width, "watches 170", script)
		verdict, cacheStart := labelBox(t, p, "too "), labelBox(t, p, "watch cache").X-cacheLabelInset
		if verdict.X+verdict.W > cacheStart {
			t.Errorf("width %v: the label at %v reaches into the cache, which starts at %v", width, verdict, cacheStart)
		}
	}
}

// lastRow returns the top of the last square of a part of the Disk view's grid.
func lastRow(t *testing.T, p *picture.Picture, part string) float64 {
	t.Helper()
	lastMove := regexp.MustCompile(`M ?[\d.]+[ ,]([\d.]+)[^M]*$`)
	for _, s := range p.Shapes {
		if !strings.HasSuffix(s.ID, "cells "+part) {
			continue
		}
		for _, a := range s.Body[0].Attrs {
			if m := lastMove.FindStringSubmatch(a.Value); m != nil {
				y, _ := strconv.ParseFloat(m[1], 64) // The pattern matches only numbers.
				return y
			}
		}
	}
	t.Fatalf("the grid has no %s", part)
	return 0
}

func TestOnlyDefragmentationMovesDataToTheFront(t *testing.T) {
	const compacted = "members=1 quota=8MiB / load 300/s --key-space-size 300 --val-size 3900 / run 5s / load off / " +
		"etcdctl compact --physical $(etcdctl get image -w json | jq .header.revision) / run 1s"
	before := lastRow(t, pictureAt(t, 760, "disk", compacted), "current values")
	after := lastRow(t, pictureAt(t, 760, "disk", compacted+" / etcdctl defrag"), "current values")
	if after >= before {
		t.Errorf("the data ends at y=%v after compaction, and at y=%v after defragmentation", before, after)
	}

	bar := pictureAt(t, 1400, "disk files", compacted)
	if labelBox(t, bar, "in use").X < labelBox(t, bar, "free pages").X {
		t.Error("the bar has the newest values before the pages that the oldest have freed")
	}
}

func TestAZoomShowsWhatMillisecondsDecide(t *testing.T) {
	const view = "timeline 2s zoom:25ms c1 members:replicas"
	crashAfter := func(delay string) string {
		return "version=3.7 client-rtt=4ms peer-rtt=4ms / put replicas 3 / run 1s / clear / " +
			"put replicas 5 --endpoint n1 / run " + delay + " / crash n1 / run 2s"
	}
	early, late := crashAfter("8ms"), crashAfter("14ms")
	if labels, _ := drawDiagram(t, view, early); !strings.Contains(labels, "|lost|") {
		t.Error("a write that never arrived is not marked as lost")
	}
	if labels, _ := drawDiagram(t, view, late); strings.Contains(labels, "|lost|") {
		t.Error("a write that was replicated is marked as lost")
	}

	wide := pictureAt(t, 760, view, late)
	if labelBox(t, wide, "put replicas").X < labelBox(t, wide, "5 ms").X {
		t.Error("the card with the outcome is shown long before the reply")
	}

	moved := labelBox(t, pictureAt(t, 360, view, late), "down").X - labelBox(t, pictureAt(t, 360, view, early), "down").X
	if moved < 10 {
		t.Errorf("the crash moves by only %.1f px on a phone", moved)
	}
}
