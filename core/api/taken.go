package api

import "iter"

// Taken visits the operations that a successful call has carried out, each with its result. For a transaction, those
// are the ones in the branch that it has taken, at any depth.
func Taken(call Call, result Body) iter.Seq2[Call, Body] {
	return func(yield func(Call, Body) bool) { visitTaken(call, result, yield) }
}

func visitTaken(call Call, result Body, yield func(Call, Body) bool) bool {
	txn, isTxn := call.(Txn)
	if !isTxn {
		return yield(call, result)
	}
	reply, _ := result.(TxnReply)
	branch := txn.Failure
	if reply.Succeeded {
		branch = txn.Success
	}
	for i := range min(len(branch), len(reply.Replies)) {
		if !visitTaken(branch[i], reply.Replies[i].Body, yield) {
			return false
		}
	}
	return true
}
