// Package styles bundles and minifies the site's style sheets from their files in static/styles. It also minifies
// the script that starts the page.
package styles

import (
	"errors"
	"path/filepath"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// Dir is the directory inside static/ that holds the sources. It is not published.
const Dir = "styles"

// sheets are the names of the style sheets: the simulator's, the guide's and a live figure's.
var sheets = []string{"etcdscope.css", "guide.css", "figure.css"}

// oldestBrowsers are the browsers that the site is built for. The README and .ci/lint/browsers.mjs name the same ones.
var oldestBrowsers = []api.Engine{{Name: api.EngineChrome, Version: "111"}, {Name: api.EngineFirefox, Version: "121"},
	{Name: api.EngineSafari, Version: "16.4"}, {Name: api.EngineIOS, Version: "16.4"}}

// Sources is the directory with the style sheet's files.
type Sources string

// Of returns the sources in the module at root.
func Of(root string) Sources { return Sources(filepath.Join(root, "static", Dir)) }

// Bundle returns the style sheets and the fonts that they refer to, by their names. They belong in one directory.
func (s Sources) Bundle() (map[string][]byte, error) {
	dir, err := filepath.Abs(string(s))
	if err != nil {
		return nil, err
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir: dir, EntryPoints: sheets, Outdir: "out", // Nothing is written there.
		Bundle: true, MinifyWhitespace: true, MinifySyntax: true, Engines: oldestBrowsers,
		Loader: map[string]api.Loader{".woff2": api.LoaderFile}, AssetNames: "[name]",
	})
	// A warning is a mistake too: browsers silently drop a rule that they cannot parse.
	if problems := append(result.Errors, result.Warnings...); len(problems) > 0 {
		return nil, errors.New(strings.Join(api.FormatMessages(problems, api.FormatMessagesOptions{}), ""))
	}
	files := map[string][]byte{}
	for _, f := range result.OutputFiles {
		// Publishing recognizes a reference by its bare name.
		if filepath.Ext(f.Path) == ".css" {
			css, err := lowerLightDark(strings.ReplaceAll(string(f.Contents), `url("./`, `url("`))
			if err != nil {
				return nil, err
			}
			f.Contents = []byte(css)
		}
		files[filepath.Base(f.Path)] = f.Contents
	}
	return files, nil
}
