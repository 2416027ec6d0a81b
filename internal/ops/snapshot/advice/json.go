package advice

import (
	"encoding/json"
	"io"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
)

// reportJSON has key names, sizes and counts. Values, field managers and members' names and URLs must stay out of it.
type reportJSON struct {
	Finding  string   `json:"finding"`
	Summary  string   `json:"summary"`
	Patterns []string `json:"patterns"`

	Damage     []string          `json:"damage"`
	Incomplete bool              `json:"incomplete"`
	Checksum   snapshot.Checksum `json:"checksum"`

	ArchivePath    string `json:"archivePath"`
	OtherDatabases int    `json:"otherDatabases"`

	FileBytes          int64    `json:"fileBytes"`
	PageSize           int64    `json:"pageSize"`
	StorageVersion     string   `json:"storageVersion"`
	ClusterVersion     string   `json:"clusterVersion"`
	Revision           int64    `json:"revision"`
	CompactRevision    int64    `json:"compactRevision"`
	Members            int      `json:"members"`
	Alarms             []string `json:"alarms"`
	Leases             int64    `json:"leases"`
	KeysWithLease      int64    `json:"keysWithLease"`
	UnencryptedSecrets int64    `json:"unencryptedSecrets"`

	Bytes       snapshot.Space              `json:"bytes"`
	Total       snapshot.Totals             `json:"total"`
	ByResource  map[string]*snapshot.Totals `json:"byResource"`
	MostWritten []keyJSON                   `json:"mostWritten"`
	Largest     []keyJSON                   `json:"largest"`
}

type keyJSON struct {
	Key string `json:"key"`
	snapshot.Totals
}

func keysAsJSON(keys []*snapshot.Key) []keyJSON {
	list := make([]keyJSON, len(keys))
	for i, k := range keys {
		list[i].Key = object.Escape(k.Name)
		list[i].Add(k)
	}
	return list
}

// WriteJSON writes the report. Its lists are never null.
func (r *Report) WriteJSON(out io.Writer) error {
	const listed = 10
	db := r.db
	report := reportJSON{Finding: r.ID, Summary: r.Finding.String(), Patterns: []string{},
		Damage: append([]string{}, msg.Strings(db.Damage)...), Incomplete: db.Incomplete, Checksum: db.Checksum,
		FileBytes: db.FileBytes, PageSize: db.PageSize, StorageVersion: db.StorageVersion,
		ClusterVersion: db.ClusterVersion, Revision: db.Revision, CompactRevision: db.CompactRevision,
		Members: len(db.Members), Alarms: []string{}, Leases: db.Leases, KeysWithLease: db.KeysWithLease,
		UnencryptedSecrets: r.secrets.plain, Bytes: db.Space, Total: db.Total, ByResource: map[string]*snapshot.Totals{},
		MostWritten: keysAsJSON(db.MostWritten(listed)), Largest: keysAsJSON(db.Largest(listed))}
	if a := db.Archive; a != nil {
		report.ArchivePath, report.OtherDatabases = object.Escape(a.Path), a.Others
	}
	for _, p := range r.Patterns {
		report.Patterns = append(report.Patterns, p.ID)
	}
	for _, a := range db.Alarms {
		report.Alarms = append(report.Alarms, a.Type)
	}
	for name, t := range db.ByResource {
		report.ByResource[object.Escape(name)] = t
	}
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(report)
}
