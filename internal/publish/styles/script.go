package styles

import (
	"fmt"

	"github.com/evanw/esbuild/pkg/api"
)

// MinifyScript removes the comments and the white space from a script, and shortens its local names.
func MinifyScript(name string, source []byte) ([]byte, error) {
	result := api.Transform(string(source), api.TransformOptions{MinifyWhitespace: true, MinifyIdentifiers: true})
	if len(result.Errors) > 0 {
		return nil, fmt.Errorf("%s: %s", name, result.Errors[0].Text)
	}
	return result.Code, nil
}
