package page

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/views/sequence"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/tables"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Panel is a detail table, which opens beside a view.
type Panel struct {
	Tab       Tab
	ID, Title string
	Render    func(content *wire.Content, f *wire.Frame) []Node
}

// Tab is the subject of a detail table.
type Tab uint8

// The subjects.
const (
	TabStart Tab = iota
	TabLog
	TabData
	TabMembers
	TabTime
	TabChecks
)

// StartPanel lists the steps of the guided tour.
func StartPanel(s *wire.Start, f *wire.Frame) []Node { return toExported(tables.Tour(s, f)) }

// LogPanel shows every member's log.
func LogPanel(l *wire.Log, f *wire.Frame) []Node { return toExported(tables.Log(l, f)) }

// KeysPanel shows the store, by key and revision.
func KeysPanel(k *wire.Keys, f *wire.Frame) []Node { return toExported(tables.Keys(k, f)) }

// WatchesPanel lists the watches and what they have received.
func WatchesPanel(w *wire.Watches, f *wire.Frame) []Node { return toExported(tables.Watches(w, f)) }

// LeasesPanel lists the leases.
func LeasesPanel(l *wire.Leases, f *wire.Frame) []Node { return toExported(tables.Leases(l, f)) }

// KubernetesPanel compares the resourceVersions of members, API servers and their clients.
func KubernetesPanel(k *wire.Kubernetes, f *wire.Frame) []Node {
	return toExported(tables.Kubernetes(k, f))
}

// DatabasesPanel lists the members' database files.
func DatabasesPanel(d *wire.Databases, f *wire.Frame) []Node {
	return toExported(tables.Databases(d, f))
}

// MetricsPanel shows a member's metrics and alerts.
func MetricsPanel(m *wire.Metrics, f *wire.Frame) []Node { return toExported(tables.Metrics(m, f)) }

// ClientsPanel lists the clients' requests.
func ClientsPanel(history *wire.History, f *wire.Frame) []Node {
	return toExported(tables.Clients(history, f))
}

// TapePanel lists the run's commands and branches.
func TapePanel(t *wire.Tape, f *wire.Frame) []Node { return toExported(tables.History(t, f)) }

// ChecksPanel lists the safety rules and whether they hold.
func ChecksPanel(c *wire.Checks, f *wire.Frame) []Node { return toExported(tables.Checks(c, f)) }

// DiagramPanel draws a sequence diagram as a still picture. The page itself shows the Sequence view instead.
func DiagramPanel(d *wire.Diagram, f *wire.Frame) []Node {
	return toExported(h.List(widget.Picture(sequence.Alone(d, max(f.Look.Room, 320)))))
}
