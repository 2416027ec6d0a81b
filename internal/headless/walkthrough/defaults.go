package walkthrough

import "github.com/etcdscope/etcdscope/core/script"

// Pin returns a script that means today what it meant under the defaults that it was stored with.
func Pin(text string, stored script.Defaults) string {
	if stored == script.CurrentDefaults {
		return text
	}

	if d := Parse(text); d.Start().Find(Config) == nil {
		d.Start().insert(newLine(Config, ""))
		text = d.String()
	}
	return stored.Pin(text)
}
