package link

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Digest shortens a world's state hash to the form that links hold and the page shows.
func Digest(stateHash uint64) string {
	return fmt.Sprintf("%08x", uint32(stateHash>>32)^uint32(stateHash))
}

// OtherModel reports whether the link says that another model version made it.
func (r Run) OtherModel() bool { return r.Model != "" && r.Model != version.Model }

// Differs reports whether a replay has to be flagged, given its state hash at r.At. The digest decides if the link has
// one, because most runs are the same under a new model. Without a digest, only the model version can be compared.
func (r Run) Differs(stateHash uint64) bool {
	if r.Hash == "" {
		return r.OtherModel()
	}
	return r.Hash != Digest(stateHash)
}

// Warning is what a reader is told about a run for which Differs is true.
func (r Run) Warning() string {
	if r.Hash == "" {
		return msg.Mark("This run may differ from the original. It was recorded with another version of the simulator's " +
			"model.")
	}
	return msg.Mark("This run differs from the original. The simulator's model has changed since it was recorded.")
}
