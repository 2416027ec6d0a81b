package page

import "syscall/js"

func thisDevice() device {
	d := device{touchOnly: js.Global().Call("matchMedia", "(hover: none) and (pointer: coarse)").Get("matches").Bool()}
	if memory := js.Global().Get("navigator").Get("deviceMemory"); memory.Type() == js.TypeNumber {
		d.memoryGiB = memory.Float()
	}
	return d
}
