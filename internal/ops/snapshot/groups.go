package snapshot

import (
	"cmp"
	"strings"
	"unicode/utf8"
)

// Totals is the sum of some keys.
type Totals struct {
	LiveKeys         int64 `json:"liveKeys"`
	LiveValueBytes   int64 `json:"liveValueBytes"`
	StoredRevisions  int64 `json:"storedRevisions"` // including tombstones
	StoredValueBytes int64 `json:"storedValueBytes"`
	Tombstones       int64 `json:"tombstones"`

	liveNameBytes, storedNameBytes int64
}

// Add counts a key.
func (t *Totals) Add(k *Key) {
	if !k.Deleted {
		t.LiveKeys++
		t.LiveValueBytes += int64(k.Bytes)
		t.liveNameBytes += int64(len(k.Name))
	}
	t.StoredRevisions += int64(k.Revisions)
	t.StoredValueBytes += k.StoredBytes
	t.storedNameBytes += int64(k.Revisions) * int64(len(k.Name))
	t.Tombstones += int64(k.Tombstones)
}

// CountsNames reports whether the key names outweigh the values. Weight then includes them.
func (db *DB) CountsNames() bool { return db.Total.storedNameBytes > db.Total.StoredValueBytes }

// Weight returns how many bytes some keys store, and how many of those are current.
func (db *DB) Weight(t *Totals) (stored, current int64) {
	if db.CountsNames() {
		return t.StoredValueBytes + t.storedNameBytes, t.LiveValueBytes + t.liveNameBytes
	}
	return t.StoredValueBytes, t.LiveValueBytes
}

// Short returns a key's name without the prefix that all keys of Kubernetes or OpenShift have.
func (db *DB) Short(name string) string {
	for _, root := range db.roots {
		if len(name) > len(root) && name[:len(root)] == root {
			return name[len(root):]
		}
	}
	return name
}

// Resource returns the Kubernetes resource of a key as it is in the key, such as "pods" or "example.com/widgets", and
// the prefix of that resource's keys. Both are empty for other keys.
func (db *DB) Resource(name string) (resource, prefix string) {
	short := db.Short(name)
	end := strings.IndexByte(short, '/')
	if len(short) == len(name) || end <= 0 {
		return "", ""
	}
	// These have a second part, as in services/specs and example.com/widgets.
	if first := short[:end]; first == "services" || strings.IndexByte(first, '.') >= 0 {
		end += 1 + strings.IndexByte(short[end+1:], '/')
	}
	return short[:end], name[:len(name)-len(short)+end+1]
}

const compactorKey = "compact_rev_key"

// folder returns a name up to the first separator after a position, or "" if there is none.
func folder(name string, from int) string {
	separators := "/"
	if strings.IndexByte(name, '/') < 0 && name != compactorKey {
		separators = ":.|_-"
	}
	from = min(max(from, 1), len(name)) // A leading separator does not end a folder.
	if from < len(name) {
		if i := strings.IndexAny(name[from:], separators); i >= 0 {
			return name[:from+i+1]
		}
	}
	return ""
}

// Other is the entry of ByResource for keys that have no prefix, or whose prefixes are too many to list.
const Other = "(other)"

// recognize looks for the keys that show which programs use the database.
func (db *DB) recognize() {
	var roots []string
	for _, k := range db.Keys {
		if root, found := strings.CutSuffix(k.Name, "/namespaces/kube-system"); found {
			roots, db.OpenShift = append(roots, root+"/"), db.OpenShift || root == "/kubernetes.io"
		} else if k.Name == compactorKey {
			db.Kubernetes, db.Compactor = true, k
		} else if strings.HasPrefix(k.Name, "/bootstrap/") {
			db.Rancher = true
		}
	}
	// The API server's --etcd-prefix may be anything. Several clusters in one etcd are told apart by their prefixes.
	db.roots = []string{"/registry/", "/kubernetes.io/", "/openshift.io/"}
	if len(roots) == 1 {
		db.roots = append(roots, db.roots...)
	}
}

func (db *DB) addUp() {
	db.recognize()
	const maxResources = 10_000
	db.ByResource = map[string]*Totals{}
	for _, k := range db.Keys {
		name, _ := db.Resource(k.Name)
		switch name {
		case "":
			name = cmp.Or(folder(k.Name, 0), Other)
		case "namespaces", "pods", "configmaps": // Other programs use /registry too.
			db.Kubernetes = true
		}
		t := db.ByResource[name]
		if t == nil {
			if len(db.ByResource) >= maxResources {
				name = Other
			}
			t = cmp.Or(db.ByResource[name], &Totals{})
			db.ByResource[name] = t
		}
		t.Add(k)
		db.Total.Add(k)
		if k.HasLease {
			db.KeysWithLease++
		}
	}
}

// Group is the keys that share a prefix.
type Group struct {
	Prefix          string
	Keys, Live      int   // with and without the deleted ones
	Stored, Current int64 // see Weight
	Only            *Key  // if the group is a key, and not a prefix
	Heaviest        *Key
}

// Remove subtracts a part of the group.
func (g *Group) Remove(part Group) {
	g.Keys, g.Live, g.Stored, g.Current = g.Keys-part.Keys, g.Live-part.Live, g.Stored-part.Stored, g.Current-part.Current
}

func (db *DB) addTo(g *Group, k *Key) {
	var t Totals
	t.Add(k)
	stored, current := db.Weight(&t)
	g.Keys, g.Stored, g.Current = g.Keys+1, g.Stored+stored, g.Current+current
	g.Live += int(t.LiveKeys)
	if g.Heaviest == nil || k.StoredBytes > g.Heaviest.StoredBytes {
		g.Heaviest = k
	}
}

// Split divides the keys with a prefix by resource, by namespace, or by the next part of their names. It returns their
// sum and the largest groups. Levels that have only one group are skipped, so the sum may have a longer prefix.
func (db *DB) Split(prefix string, most int) (all Group, groups []Group) {
	const remembered = 200 // The report and the treemap both start from the top.
	if prefix != "" || most > remembered {
		return db.descend(prefix, most)
	}
	if db.top == nil {
		db.whole, db.top = db.descend("", remembered)
	}
	return db.whole, db.top[:min(most, len(db.top))]
}

func (db *DB) descend(prefix string, most int) (all Group, groups []Group) {
	const maxSkipped = 16
	for skipped := 0; ; skipped++ {
		all, groups = db.split(prefix, max(most, tableRows), db.byFolder(prefix, nil))
		if !db.Kubernetes && (groups == nil || isScattered(all, groups)) {
			if stems := db.commonStems(prefix); stems != nil {
				all, groups = db.split(prefix, most, db.byFolder(prefix, stems))
			}
		}
		groups = groups[:min(most, len(groups))]
		if groups == nil { // There are too many, as with a prefix for each user. Go by the next character instead.
			all, groups = db.split(prefix, most, func(name string) string {
				if _, size := utf8.DecodeRuneInString(name[len(prefix):]); size > 0 {
					return name[:len(prefix)+size]
				}
				return ""
			})
		}
		if len(groups) != 1 || groups[0].Only != nil || groups[0].Keys < all.Keys || skipped == maxSkipped {
			return all, groups
		}
		prefix = groups[0].Prefix
	}
}

// byFolder returns a function that names a key's group under a prefix: its resource, one of some stems, or its folder.
func (db *DB) byFolder(prefix string, stems []string) func(name string) string {
	return func(name string) string {
		if _, resource := db.Resource(name); db.Kubernetes && len(resource) > len(prefix) {
			return resource
		}
		for _, stem := range stems {
			if strings.HasPrefix(name, stem) {
				return stem
			}
		}
		return folder(name, len(prefix))
	}
}

// split returns no groups if there would be too many to hold in memory.
func (db *DB) split(prefix string, most int, groupOf func(name string) string) (Group, []Group) {
	const maxGroups = 50_000
	all, folders := Group{Prefix: prefix}, map[string]*Group{}
	top := ranking[Group]{most: most, compare: func(a, b Group) int {
		if a.Stored != b.Stored {
			return cmp.Compare(b.Stored, a.Stored)
		}
		return strings.Compare(a.Prefix, b.Prefix)
	}}
	for _, k := range db.Keys {
		if !strings.HasPrefix(k.Name, prefix) {
			continue
		}
		db.addTo(&all, k)
		name := groupOf(k.Name)
		if name == "" {
			alone := Group{Prefix: k.Name, Only: k}
			db.addTo(&alone, k)
			top.add(alone)
			continue
		}
		g := folders[name]
		if g == nil {
			g = &Group{Prefix: name}
			if len(folders) == maxGroups {
				return all, nil
			}
			folders[name] = g
		}
		db.addTo(g, k)
	}
	for _, g := range folders {
		top.add(*g)
	}
	return all, top.list
}
