package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
)

func (w reportWriter) heading(title string) {
	w.line("")
	w.line(title)
}

// row writes numbers in columns, followed by a name.
func (w reportWriter) row(name string, numbers ...string) {
	var line string
	for _, n := range numbers {
		line += fmt.Sprintf("%11s", n)
	}
	w.line(strings.TrimRight(line+"  "+name, " "))
}

func (w reportWriter) snapshot(name string, db *snapshot.DB) {
	r := advice.For(db)
	w.line(r.Finding.String())
	w.line(fmt.Sprintf("%s: %s, revision %s, live keys: %s", object.EscapeText(name), advice.FileSize(db),
		text.Grouped(db.Revision), text.Grouped(db.Total.LiveKeys)))
	w.paragraph("", advice.Origin(db).String())
	w.paragraph("", advice.Scope(db).String())
	for _, d := range db.Damage {
		w.paragraph("  - ", d.String())
	}
	w.paragraph("", advice.Coverage(db).String())
	w.heading("What to do")
	w.paragraph("  ", r.Urgency.String())
	for i, step := range r.Steps {
		w.paragraph(fmt.Sprintf("  %d. ", i+1), step.String())
	}
	w.line("  To search, add --find TEXT. To read a key, add --key KEY.")
	w.heading("Is it a good backup?")
	w.paragraph("  ", r.Verdict().String())
	for _, c := range r.Checks {
		w.paragraph(fmt.Sprintf("  %-16s", c.Name), c.Says.String())
	}
	if db.Damage == nil {
		w.paragraph("  ", "To restore all of it or only one key, run `etcdscope serve` and open /guide/"+
			runbook.Restore.URL()+" or /guide/"+runbook.RecoverObject.URL()+".")
	}
	w.space(db.Space)
	w.contents(db)
	w.keys("Most written keys, counting deletions", db, db.MostWritten(5))
	w.keys("Largest values", db, db.Largest(5))
	if len(r.OtherPatterns()) > 0 {
		w.heading("Also worth knowing")
	}
	for _, p := range r.OtherPatterns() {
		w.paragraph("  - ", p.Says.String())
	}
	if r.Recipe != nil {
		commands := commandWriter{reportWriter: w, kubernetes: db.Kubernetes, needsLogin: db.AuthEnabled}
		commands.recipe(r.FittedRecipe(), r.Cautions())
		commands.noteUntested()
	}
}

func (w reportWriter) space(s snapshot.Space) {
	w.heading("Where the bytes are")
	for _, part := range []struct {
		name  string
		bytes int64
	}{{"current values", s.Current}, {"history, which compaction frees", s.History},
		{"overhead: key names, leases, the tree and partly filled pages", s.Overhead},
		{"free pages, which defragmentation returns", s.Free}, {"missing, unreadable or free", s.Unreadable}} {
		if part.bytes > 0 {
			w.row(part.name, text.Size(part.bytes), advice.Percent(part.bytes, s.Database))
		}
	}
	if s.Compacted > 0 {
		w.line("  After compacting and defragmenting, it would be about " + text.Size(s.Compacted) + ".")
	}
}

func (w reportWriter) contents(db *snapshot.DB) {
	groups, rest := db.Overview()
	if len(db.Keys) == 0 {
		return
	}
	if db.CountsNames() {
		w.heading("What is in it, counting key names and values")
	} else {
		w.heading("What is in it")
	}
	w.row("PREFIX", "CURRENT", "HISTORY", "KEYS")
	row := func(name string, g snapshot.Group) {
		w.row(name, text.Size(g.Current), text.Size(g.Stored-g.Current), text.Grouped(int64(g.Live)))
	}
	for _, g := range groups {
		row(object.Label(g.Prefix), g)
	}
	if rest.Keys > 0 {
		row(nameOfRest(rest, len(groups)), rest)
	}
}

// nameOfRest says where the keys are that have no row of their own.
func nameOfRest(rest snapshot.Group, rows int) string {
	switch {
	case rest.Prefix == "" && rows == 0:
		return "all keys; no prefix stands out"
	case rest.Prefix == "":
		return "smaller prefixes and keys"
	case rows == 0:
		return object.Label(rest.Prefix)
	}
	return "the rest of " + object.Label(rest.Prefix)
}

func (w reportWriter) keys(title string, db *snapshot.DB, keys []*snapshot.Key) {
	if keys == nil {
		return
	}
	w.heading(title)
	w.row("KEY", "CURRENT", "HISTORY", "REVISIONS")
	for _, k := range keys {
		name, current := object.Label(k.Name), text.Size(int64(k.Bytes))
		if k.Deleted {
			current = "deleted"
		} else if manager := db.Latest(k).Manager; manager != "" {
			name += " (last written by " + object.Label(manager) + ")"
		}
		w.row(name, current, text.Size(k.History()), text.Grouped(int64(k.Revisions)))
	}
}

func (w reportWriter) matches(db *snapshot.DB, query string) {
	found, count := db.Search(query, 1000)
	w.line("Keys that match: " + text.Grouped(int64(count)))
	if count > len(found) {
		w.keys("The 1,000 largest", db, found)
	} else {
		w.keys("Largest first", db, found)
	}
}

func (in *inspection) printKey(db *snapshot.DB) error {
	at := slices.IndexFunc(db.Keys, func(k *snapshot.Key) bool { return k.Name == in.key })
	if at < 0 {
		at = slices.IndexFunc(db.Keys, func(k *snapshot.Key) bool { return object.Escape(k.Name) == in.key })
	}
	if at < 0 {
		return fmt.Errorf("there is no key %q. To search by part of a name, use --find", in.key)
	}
	k := db.Keys[at]
	versions := db.Versions(k)
	if in.revision != 0 {
		if first := versions[0].Revision; in.revision < first || in.revision > db.Revision {
			return fmt.Errorf("the file has this key only from revision %d to %d", first, db.Revision)
		}
		versions = slices.DeleteFunc(versions, func(v snapshot.Version) bool { return v.Revision > in.revision })
	}
	record, err := db.Value(k, versions[len(versions)-1])
	switch {
	case err != nil:
		return err
	case in.raw && record.Deleted:
		return fmt.Errorf("the key was deleted at revision %d. Choose an earlier one with --rev", record.Revision)
	case in.raw && !in.reveal && object.Decode(k.Name, record.Value).IsSecret:
		return errors.New("this is a Secret. To write its bytes, add --show-secret")
	case in.raw:
		_, err = in.Out.Write(record.Value)
		return err
	}
	w := reportWriter{in.Out}
	w.line(object.Escape(k.Name))
	if err := w.history(db, k, versions); err != nil {
		return err
	}
	w.heading(fmt.Sprint("Revision ", record.Revision))
	w.value(advice.Show(record, in.reveal), in.reveal)
	if record.Deleted && len(versions) > 1 {
		w.line(fmt.Sprintf("  To read the value before the deletion, use --rev %d.", versions[len(versions)-2].Revision))
	}
	return nil
}

func (w reportWriter) history(db *snapshot.DB, k *snapshot.Key, versions []snapshot.Version) error {
	shown := versions[max(len(versions)-10, 0):]
	w.heading(fmt.Sprintf("Stored revisions (%d of %d)", len(shown), k.Revisions))
	for _, v := range shown {
		r, err := db.Value(k, v)
		if err != nil {
			return err
		}
		size := text.Size(int64(len(r.Value)))
		if r.Deleted {
			size = "deleted"
		}
		w.row(object.Label(object.Decode(k.Name, r.Value).Manager), text.Decimal(v.Revision), size)
	}
	return nil
}

func (w reportWriter) value(v advice.Value, revealed bool) {
	for _, f := range v.Fields {
		w.line("  " + f.Name + ": " + f.Value)
	}
	for _, b := range v.Blocks {
		if b.Name != "" {
			w.line("  " + b.Name)
		}
		for line := range strings.Lines(b.Value) {
			w.line("    " + strings.TrimSuffix(line, "\n"))
		}
	}
	for _, note := range v.Notes {
		w.paragraph("  ", note.String())
	}
	if v.NeedsAuger {
		w.line("  --raw writes the bytes. See " + advice.Auger)
	} else if v.IsSecret && !revealed {
		w.line("  To see them, add --show-secret.")
	}
}
