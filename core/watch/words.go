package watch

import "github.com/etcdscope/etcdscope/internal/msg"

// Verb names what happened in a word or two, Detail gives the rest.
func (e *Event) Verb() string { return e.Phrase().Verb() }

// Detail returns what follows the Verb.
func (e *Event) Detail() string { return e.Phrase().Detail() }

// Phrase is Verb and Detail for translation, with a "|" between them.
func (e *Event) Phrase() msg.Text {
	switch e.Kind {
	case StreamOpened:
		return msg.New("stream opened|%s", e.Text)
	case StreamRefused:
		return msg.New("stream refused|%s", e.Text)
	case StreamClosed:
		return msg.New("stream closed|%s", e.Text)
	case WatchCreated:
		return msg.New("watcher created|from revision %d, %d behind", e.Revision, e.Count)
	case WatchRefused:
		return msg.New("watcher refused|%s", e.Text)
	case WatchCanceled:
		return msg.New("watcher canceled|%s", e.Text)
	case WatchCompacted:
		return msg.New("watcher canceled|because it is %d revisions behind the compaction at %d", e.Count, e.Revision)
	case Notified:
		return msg.Plural(e.Count, "notified|%d watcher of revision %d", "notified|%d watchers of revision %d", e.Count,
			e.Revision)
	case BecameVictim:
		return msg.New("watcher blocked|by a full stream, with %d events of revision %d waiting", e.Count, e.Revision)
	case VictimRelieved:
		return msg.New("watcher unblocked|and is %d revisions behind", e.Count)
	case BatchSent:
		return msg.New("watcher catching up|with %d events, through revision %d", e.Count, e.Revision)
	case CaughtUp:
		return msg.New("watcher caught up|with %d events, through revision %d", e.Count, e.Revision)
	case WatchRequeued:
		return msg.New("watcher resyncing|from revision %d", e.Revision)
	case ProgressSent:
		return msg.New("sent progress|at revision %d", e.Revision)
	case ProgressDropped:
		return msg.New("skipped progress|because %v", msg.Marked(e.Text))
	}
	return msg.Text{}
}
