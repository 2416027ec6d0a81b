// Package view projects a world onto a Frame: what is shown of a run at one instant.
//
// Project is a pure function of the run, the instant at which it stands, and the Lens (which panel is open, what is
// selected). State panels come from the machines, history panels from the journal. Each panel has its file with one
// public function, which web/panels joins to web/page's. Sentences about the run come from web/internal/narrate: this
// package chooses among them, and adds labels and tables.
//
// Reading order: cluster.go, project.go, health.go, caption.go, steps.go, start.go, stage.go, messages.go,
// message_name.go, timeline.go, notices.go, compare.go, lessons.go; then any panel: checks.go, clients.go, diagram.go,
// events.go, keys.go, latency.go, leases.go, log.go, metrics.go, databases.go, tape.go, watches.go; record_text.go,
// card.go, why.go and why_store.go make the card that explains what is selected, entry.go names entries of the log.
// What is shown of Kubernetes: kubernetes.go (the stage), versions.go (the panel), kube_message.go, why_server.go.
package view
