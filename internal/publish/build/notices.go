package build

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// NoticesFile is the name under which license notices are published.
const NoticesFile = "notices.txt"

// goLicense is a copy of Go's LICENSE file, because package managers often move the original out of GOROOT.
//
//go:embed go-license.txt
var goLicense string

var (
	// licenseName matches a file that grants a license, and companionName one that has to be distributed with it.
	licenseName   = regexp.MustCompile(`(?i)^((un)?licen[cs]e|copying)([.-].*)?$`)
	companionName = regexp.MustCompile(`(?i)^(notice|patents|copyright)(\.txt|\.md)?$`)
)

// goFonts is the directory of the Go fonts. They have their own copyright holder, who is named only in ttfs/README.
const goFonts = "golang.org/x/image/font/gofont"

// SiteNotices returns the license notices of everything in the site of the module at root: etcdscope, Go, the modules
// that the browser binaries import, and the third-party files in static/. A module without a license is an error.
func SiteNotices(ctx context.Context, root string) ([]byte, error) {
	return collectNotices(ctx, root, nil)
}

// ProgramNotices is like SiteNotices, and adds what the etcdscope program imports on any release platform.
func ProgramNotices(ctx context.Context, root string) ([]byte, error) {
	return collectNotices(ctx, root, []string{"linux", "darwin", "windows"})
}

func collectNotices(ctx context.Context, root string, systems []string) ([]byte, error) {
	files := noticeFiles{}
	browser := Toolchain{root: root}
	if err := files.addImports(ctx, browser, browser.packages()...); err != nil {
		return nil, err
	}
	for _, system := range systems {
		for _, arch := range []string{"amd64", "arm64"} {
			native := Toolchain{root: root, env: []string{"GOOS=" + system, "GOARCH=" + arch, "CGO_ENABLED=0"}}
			if err := files.addImports(ctx, native, "./cmd/etcdscope"); err != nil {
				return nil, err
			}
		}
	}

	err := filepath.WalkDir(filepath.Join(root, "static"), func(name string, entry fs.DirEntry, err error) error {
		if err == nil && strings.Contains(entry.Name(), "-license") {
			files[entry.Name()] = name
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return files.render(filepath.Join(root, "LICENSE"))
}

// noticeFiles maps the heading of each notice to the file with its text.
type noticeFiles map[string]string

// listedPackage is a package as `go list -json` describes it.
type listedPackage struct {
	ImportPath, Dir string
	Module          *struct { // nil in the standard library
		Path, Version string
		Main          bool
	}
}

// addImports adds the notices of everything that the packages import, directly or not.
func (n noticeFiles) addImports(ctx context.Context, t Toolchain, packages ...string) error {
	output, err := t.run(ctx, append([]string{"list", "-deps", "-json=ImportPath,Dir,Module"}, packages...)...)
	if err != nil {
		return err
	}
	list := json.NewDecoder(bytes.NewReader(output))
	for list.More() {
		var p listedPackage
		if err := list.Decode(&p); err != nil {
			return err
		}
		if p.Module == nil || p.Module.Main {
			continue
		}
		if err := n.addPackage(p); err != nil {
			return err
		}
	}
	return nil
}

// addPackage looks in every directory from the package's up to its module's, because code that a module has copied from
// elsewhere keeps its license beside it.
func (n noticeFiles) addPackage(p listedPackage) error {
	licensed := false
	dir := p.Dir
	for importPath := p.ImportPath; strings.HasPrefix(importPath, p.Module.Path); importPath = path.Dir(importPath) {
		add := func(name string) {
			heading := fmt.Sprintf("%s %s: %s", importPath, p.Module.Version, name)
			n[heading] = filepath.Join(dir, name)
		}
		entries, err := os.ReadDir(dir)
		if err != nil {
			return err
		}
		for _, entry := range entries {
			name := entry.Name()
			if entry.IsDir() || path.Ext(name) == ".go" {
				continue
			}
			if licenseName.MatchString(name) {
				licensed = true
				add(name)
			} else if companionName.MatchString(name) {
				add(name)
			}
		}
		if importPath == goFonts {
			add("ttfs/README")
		}
		dir = filepath.Dir(dir)
	}

	if !licensed {
		return fmt.Errorf("found no license file for %s; check that it may be distributed", p.ImportPath)
	}
	return nil
}

func (n noticeFiles) render(ownLicense string) ([]byte, error) {
	out := []byte("These are the licenses of etcdscope and of the software and fonts that it includes.\n")
	rule := strings.Repeat("=", 80)
	section := func(heading, text string) {
		text = strings.Trim(strings.ReplaceAll(text, "\r\n", "\n"), "\n")
		out = fmt.Appendf(out, "\n%s\n%s\n%s\n\n%s\n", rule, heading, rule, text)
	}

	own, err := os.ReadFile(ownLicense)
	if err != nil {
		return nil, err
	}
	section("etcdscope", string(own))
	section("Go: the runtime, the standard library and wasm_exec.js", goLicense)
	for _, heading := range slices.Sorted(maps.Keys(n)) {
		text, err := os.ReadFile(n[heading])
		if err != nil {
			return nil, err
		}
		section(heading, string(text))
	}
	return out, nil
}
