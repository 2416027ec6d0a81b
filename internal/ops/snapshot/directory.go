package snapshot

import (
	"errors"
	"io/fs"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// FindDatabase returns the path of the database in a data directory. The directory may also be its member or snap
// directory, or its parent, as with /var/lib/etcd/default.etcd. static/snapshot/snapshot.js
// does the same for a dropped folder.
func FindDatabase(dir fs.FS) (string, error) {
	for _, name := range []string{"member/snap/db", "snap/db", "db"} {
		info, err := fs.Stat(dir, name)
		if errors.Is(err, fs.ErrPermission) {
			return "", err
		} else if err == nil && !info.IsDir() {
			return name, nil
		}
	}

	found, _ := fs.Glob(dir, "*/member/snap/db") // The pattern is valid.
	switch len(found) {
	case 0:
		return "", msg.Errorf("it has no `member/snap/db` that you can read. Open a snapshot or a data directory")
	case 1:
		return found[0], nil
	}
	return "", msg.Errorf("it has several databases. Open one of them: %s", strings.Join(found, ", "))
}
