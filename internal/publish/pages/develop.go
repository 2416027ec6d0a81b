package pages

import (
	"io/fs"
	"sync"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
)

// Develop returns a function that builds files for the development server. It reads the checkout at root, which
// module also opens, again whenever the status has a new version.
func Develop(root string, module fs.FS, status *assets.Status) func(name string) ([]byte, error) {
	var (
		mu      sync.Mutex
		version string
		site    *Site
	)
	current := func() (*Site, error) {
		mu.Lock()
		defer mu.Unlock()
		state, _ := status.Now()
		if state.Version == version {
			return site, nil
		}
		bundle, err := frontend.Build(root, frontend.Development, nil)
		if err != nil {
			return nil, err
		}
		site, err = New(module, bundle)
		if err != nil {
			return nil, err
		}
		version = state.Version
		return site, nil
	}

	return func(name string) ([]byte, error) {
		s, err := current()
		if err != nil {
			return nil, err
		}
		return s.File(name)
	}
}
