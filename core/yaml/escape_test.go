package yaml_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/yaml"
)

func TestEscapesEndAtTheLastCodePoint(t *testing.T) {
	for text, valid := range map[string]bool{`"\U0010FFFF"`: true, `"\U00110000"`: false} {
		if _, err := yaml.Parse(text); (err == nil) != valid {
			t.Errorf("%s: %v", text, err)
		}
	}
}
