package bundle

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
)

const serviceWorker = "offline.js"

var (
	// previewFile matches what crawlers read, and the saved pictures, which are of no use once the engine is at hand.
	previewFile = regexp.MustCompile(`(\.png|previews\.json)$`)
	// onlineOnly matches the other files that the service worker leaves out: the license notices, the scenarios, the
	// sitemap, and the snapshot inspector's binaries and sample.
	onlineOnly = regexp.MustCompile(`^(notices|scenarios|sitemap)[.-]|^snapshot.*\.(wasm|bin)$`)
)

func (d *Draft) addServiceWorker() (err error) {
	cached := maps.Clone(d.files)
	maps.DeleteFunc(cached, func(name string, _ []byte) bool {
		return previewFile.MatchString(name) || onlineOnly.MatchString(name)
	})

	byLanguage := map[string][]string{"": {"./"}}
	for _, name := range slices.Sorted(maps.Keys(cached)) {
		code := languageOf(name)
		byLanguage[code] = append(byLanguage[code], name)
	}
	d.files[serviceWorker], err = d.bundle.Script(serviceWorker, map[string]any{
		"CACHED_FILES":  byLanguage,
		"CACHE_VERSION": frontend.Hash(cached),
	})
	return err
}

// languageOf returns the language whose readers alone need a file, or "" if all do. The manual has no translation.
func languageOf(name string) string {
	section, rest, _ := strings.Cut(name, "/")
	folder, _, _ := strings.Cut(rest, "/")
	switch {
	case path.Ext(name) == ".po":
		code, _, _ := strings.Cut(name, ".")
		return code
	case section != "guide" && section != "lessons":
		return ""
	case locale.Find(folder).Code != "":
		return folder
	case section == "guide":
		return "en"
	}
	return ""
}
