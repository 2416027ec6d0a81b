package main

import (
	"fmt"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/engine"
)

// answerExperiment answers a message of static/first-screen/episodes.js. A panic fails only that press.
func answerExperiment(data js.Value) {
	reply := map[string]any{"experiment": data.Get("experiment")}
	defer func() {
		if why := recover(); why != nil {
			reply["error"] = fmt.Sprint(why)
		}
		js.Global().Call("postMessage", reply)
	}()

	link, scenes, err := engine.Experiment(text(data, "from"), text(data, "press"), text(data, "catalog"))
	if err != nil {
		reply["error"] = err.Error()
		return
	}
	list := make([]any, len(scenes))
	for i, scene := range scenes {
		list[i] = scene
	}
	reply["link"], reply["scenes"] = link, list
}
