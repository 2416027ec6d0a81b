package shell

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

func thisDevice() device {
	d := device{touchOnly: dom.MatchesMedia("(hover: none) and (pointer: coarse)")}
	if memory := dom.Navigator().Get("deviceMemory"); memory.Type() == js.TypeNumber {
		d.memoryGiB = memory.Float()
	}
	return d
}
