package figurescript

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
)

// Cache remembers parsed lines. The editor reads its whole script several times for each edit, and parsing an
// etcdctl command takes about as long as simulating it. A nil cache remembers nothing.
type Cache map[string][]script.Statement

const maxCachedLines = 2000

func (c Cache) parse(text string, names script.Aliases) ([]script.Statement, error) {
	if c == nil {
		return shell.ScriptFor(text, names)
	}
	key := fmt.Sprintln(names) + text
	if statements, found := c[key]; found {
		return statements, nil
	}

	statements, err := shell.ScriptFor(text, names)
	if err != nil {
		return nil, err
	}
	if len(c) >= maxCachedLines {
		clear(c)
	}
	c[key] = statements
	return statements, nil
}
