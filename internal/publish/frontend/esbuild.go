package frontend

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// oldestBrowsers are the browsers that the site is built for. The README and .ci/lint/browsers.mjs name the same ones.
var oldestBrowsers = []api.Engine{{Name: api.EngineChrome, Version: "111"}, {Name: api.EngineFirefox, Version: "121"},
	{Name: api.EngineSafari, Version: "16.4"}, {Name: api.EngineIOS, Version: "16.4"}}

// options returns the settings that all builds share.
func (b *Bundle) options(entries map[string]string) api.BuildOptions {
	minify := b.Mode != Development
	o := api.BuildOptions{
		AbsWorkingDir: b.static, Outdir: "out", // Nothing is written there.
		Bundle: true, Metafile: true, Engines: oldestBrowsers,
		MinifyWhitespace: minify, MinifySyntax: minify, MinifyIdentifiers: minify,
		Supported: map[string]bool{
			"top-level-await":                 false, // WebKit bug 242740
			"regexp-unicode-property-escapes": true,  // esbuild asks for the latest version of Unicode.
		},
		LogOverride: map[string]api.LogLevel{"unsupported-regexp": api.LogLevelError}, // It cannot rewrite those.
		Define: map[string]string{
			"PUBLISHED_NAMES": literal(b.names),
			"BINARY_SIZES":    literal(b.sizes),
			"BLOCK_PATTERNS":  literal(codeblock.Patterns),
			"CLASS_CONSTANTS": literal(ClassConstants()),
			"RUN_DEFAULTS":    literal(script.CurrentDefaults),
			"LANGUAGES":       literal(locale.Languages),
		},
	}
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		output := strings.TrimSuffix(b.Name(name), path.Ext(name))
		o.EntryPointsAdvanced = append(o.EntryPointsAdvanced, api.EntryPoint{InputPath: entries[name], OutputPath: output})
	}
	return o
}

// literal writes strings and numbers, or lists, maps and structs of them, as JavaScript.
func literal(value any) string {
	text, _ := json.Marshal(value) // It cannot fail for those.
	return string(text)
}

// run runs esbuild, and returns its files by name.
func (b *Bundle) run(o api.BuildOptions) (map[string][]byte, error) {
	result := api.Build(o)
	// A warning is a mistake too: browsers silently drop a rule that they cannot parse.
	if problems := append(result.Errors, result.Warnings...); len(problems) > 0 {
		return nil, errors.New(strings.Join(api.FormatMessages(problems, api.FormatMessagesOptions{}), ""))
	}
	files := map[string][]byte{}
	for _, f := range result.OutputFiles {
		files[filepath.Base(f.Path)] = f.Contents
	}
	return files, b.readImports(result.Metafile)
}

func (b *Bundle) readImports(metafile string) error {
	var meta struct {
		Outputs map[string]struct{ Imports []struct{ Path, Kind string } }
	}
	if err := json.Unmarshal([]byte(metafile), &meta); err != nil {
		return err
	}
	for name, output := range meta.Outputs {
		var imports []string
		for _, imported := range output.Imports {
			if imported.Kind == "import-statement" {
				imports = append(imports, path.Base(imported.Path))
			}
		}
		b.imports[path.Base(name)] = imports
	}
	return nil
}

func (b *Bundle) addStyleSheets() error {
	o := b.options(styleSheets)
	o.MinifyWhitespace = true // lowerLightDark needs that.
	o.MinifySyntax = true
	o.Plugins = []api.Plugin{{Name: "fonts", Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: `\.woff2$`}, b.resolveFont)
	}}}
	sheets, err := b.run(o)
	if err != nil {
		return err
	}

	for name, sheet := range sheets {
		css, err := lowerLightDark(string(sheet))
		if err != nil {
			return err
		}
		b.add(name, []byte(css))
	}
	return nil
}

func (b *Bundle) resolveFont(args api.OnResolveArgs) (api.OnResolveResult, error) {
	url := b.Name(path.Base(args.Path))
	if b.Files[url] == nil {
		return api.OnResolveResult{}, errors.New("add this font to the copies in entries.go")
	}
	if b.Mode == SingleFile {
		url = "data:font/woff2;base64," + base64.StdEncoding.EncodeToString(b.Files[url])
	}
	return api.OnResolveResult{Path: url, External: true}, nil
}

// addScripts builds the scripts. To publish them, it hashes the result and builds them again under their final names.
func (b *Bundle) addScripts() error {
	scripts, err := b.scripts("[name]-[hash]")
	if err != nil || b.Mode != Published {
		maps.Copy(b.Files, scripts)
		return err
	}

	hash := Hash(scripts)
	for _, entries := range []map[string]string{modules, wholeModules, classicScripts} {
		for name := range entries {
			b.names[name] = withHash(name, hash)
		}
	}
	delete(b.names, Element)
	delete(b.names, Runner)
	scripts, err = b.scripts("[name]-[hash]." + hash)
	maps.Copy(b.Files, scripts)
	return err
}

func (b *Bundle) scripts(chunkNames string) (map[string][]byte, error) {
	split := b.options(modules)
	split.Format = api.FormatESModule
	split.Splitting = b.Mode != SingleFile
	split.ChunkNames = chunkNames

	whole := b.options(wholeModules)
	whole.Format = api.FormatESModule

	all := map[string][]byte{}
	for _, o := range []api.BuildOptions{split, whole, b.classicOptions(classicScripts)} {
		files, err := b.run(o)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, files)
	}
	return all, nil
}

// classicOptions returns the settings for scripts that are not modules, which have no import.meta.url of their own.
func (b *Bundle) classicOptions(entries map[string]string) api.BuildOptions {
	o := b.options(entries)
	o.Format = api.FormatIIFE
	o.Define["import.meta.url"] = "scriptURL"
	o.Banner = map[string]string{"js": "(scriptURL=>{"}
	// A figure on another site starts its worker from a blob, and sets home.
	o.Footer = map[string]string{"js": "})(self.document?.currentScript?.src||self.home||location.href);"}
	return o
}

// Script builds a classic script whose content depends on the finished site. Values replace its global constants.
func (b *Bundle) Script(source string, values map[string]any) ([]byte, error) {
	name := path.Base(source)
	o := b.classicOptions(map[string]string{name: source})
	for constant, value := range values {
		o.Define[constant] = literal(value)
	}
	files, err := b.run(o)
	return files[name], err
}
