// Command recipes prints the snippet that the Embed dialog gives for walkthrough.etcd and a tool, for build.sh.
package main

import (
	_ "embed"
	"encoding/base64"
	"fmt"
	"log"
	"os"

	"github.com/etcdscope/etcdscope/web/figure"
)

//go:embed walkthrough.etcd
var script string

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: go run ./test/recipes TOOL")
	}
	var sessions figure.Sessions
	fields := map[string]string{"script": script, "width": "760", "bare": "true", "home": "https://YOUR-HOST/",
		"animation": "walkthrough.gif"}
	call := func(name string) map[string]any {
		reply := sessions.Call(0, name, func(field string) string { return fields[field] })
		if reply["error"] != nil {
			log.Fatal(reply["error"])
		}
		value, _ := reply["value"].(map[string]any)
		return value
	}

	state := call("openFilm")
	for state["frames"] == nil {
		state = call("recordFilm")
	}
	svg := fmt.Append(nil, call("filmFrame")["svg"])
	fields["picture"] = "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(svg)

	recipes, _ := call("embedRecipes")["recipes"].([]any)
	for _, item := range recipes {
		if recipe, _ := item.(map[string]any); recipe["id"] == os.Args[1] {
			fmt.Println(recipe["snippet"])
			return
		}
	}
	log.Fatal("the Embed dialog has no recipe for ", os.Args[1])
}
