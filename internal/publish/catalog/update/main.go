// Command update extracts the page's messages into each catalog in static/, and lists what is left to translate. Run
// it from the repository's root, with make messages.
package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"

	"github.com/etcdscope/etcdscope/internal/publish/catalog"
)

func main() {
	log.SetFlags(0)
	messages, err := catalog.Extract(os.DirFS("."))
	if err != nil {
		log.Fatal(err)
	}
	names, err := filepath.Glob("static/*.po")
	if err != nil {
		log.Fatal(err)
	}
	for _, name := range names {
		if err := update(name, messages); err != nil {
			log.Fatalf("%s: %v", name, err)
		}
	}
}

func update(name string, messages []catalog.Message) error {
	old, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	text, err := catalog.Update(string(old), messages)
	if err != nil {
		return err
	}
	problems, err := catalog.Check(text, messages)
	if err != nil {
		return err
	}
	for _, problem := range problems {
		fmt.Printf("%s: %s\n", name, problem)
	}
	fmt.Printf("%s: %d messages, %d need attention\n", name, len(messages), len(problems))
	return os.WriteFile(name, []byte(text), 0o644)
}
