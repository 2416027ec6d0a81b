package main

import (
	"fmt"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/engine"
)

// answerExperiment answers a message of static/first-screen/episodes.js. A panic fails only that press.
func answerExperiment(data js.Value) {
	reply := map[string]any{"request": data.Get("request")}
	defer func() {
		if why := recover(); why != nil {
			reply["error"] = fmt.Sprint(why)
		}
		js.Global().Call("postMessage", reply)
	}()

	asked := data.Get("experiment")
	link, scenes, err := engine.Experiment(text(asked, "link"), text(asked, "press"), text(asked, "catalog"))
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
