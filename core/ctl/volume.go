package ctl

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// maxPrinted limits the keys and values that are printed at once. A store holds gigabytes of generated values in a few
// megabytes, but their text would take its full size.
const maxPrinted = 64 << 20

// TooLargeToPrint reports whether the simulator refuses to print this many bytes of keys and values at once.
func TooLargeToPrint(bytes int) bool { return bytes > maxPrinted }

// refusesVolume refuses to print more than maxPrinted bytes, and reports whether it did.
func (p *printer) refusesVolume(bytes int, instead string) bool {
	if TooLargeToPrint(bytes) {
		p.err.WriteString(unsupported.Text("printing more than "+strconv.Itoa(maxPrinted>>20)+" MiB at once", instead))
		p.exit = unsupported.Exit
	}
	return TooLargeToPrint(bytes)
}

// replyVolume returns the size of the keys and values in a reply that can hold many.
func replyVolume(body api.Body) (n int) {
	switch b := body.(type) {
	case api.RangeReply:
		n = pairVolume(b.KVs...)
	case api.DeleteReply:
		n = pairVolume(b.Prev...)
	case api.TxnReply:
		for _, r := range b.Replies {
			n += replyVolume(r.Body)
		}
	}
	return n
}

func eventVolume(events []Event) (n int) {
	for _, e := range events {
		n += pairVolume(e.KV)
		if e.Prev != nil {
			n += pairVolume(*e.Prev)
		}
	}
	return n
}

func pairVolume(list ...mvcc.KeyValue) (n int) {
	for i := range list {
		n += len(list[i].Key) + len(list[i].Value)
	}
	return n
}
