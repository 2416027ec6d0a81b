package main

import (
	"fmt"
	"path/filepath"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// animation plays the first screen's partition, and saves frames into a folder at twice the visitor's pace.
func animation(dir string) state {
	const frameTime = 200 * time.Millisecond
	const framesToRead = 20
	setting := drive.Setting{Size: drive.Size{W: 1280, H: 650}, FirstVisit: true}

	return state{setting: setting, do: func(p *drive.Page) {
		frames := 0
		film := func() {
			p.Picture(filepath.Join(dir, fmt.Sprintf("%03d.png", frames)))
			p.Advance(frameTime)
			frames++
		}
		hold := func() {
			for range framesToRead {
				film()
			}
		}

		hold()
		for _, label := range []string{"Split the network", "Heal the network"} {
			p.ClickText(".fs-buttons button", label)
			p.See("[data-do=next]", "")
			for !p.Sees("[data-do=replay]", "") {
				film()
			}
			hold()
		}
		hold()
	}}
}
