package client

import "github.com/etcdscope/etcdscope/core/api"

// Stored returns the values that an operation is known to have stored, apart from those of nested transactions.
func (o *Operation) Stored() (puts []api.Put) {
	if o.Outcome != Acknowledged {
		return nil
	}
	calls := []api.Call{o.Request.Call}
	if txn, is := o.Request.Call.(api.Txn); is {
		calls = txn.Failure
		if reply, _ := o.Response.Body.(api.TxnReply); reply.Succeeded {
			calls = txn.Success
		}
	}
	for _, call := range calls {
		if put, is := call.(api.Put); is && !put.IgnoreValue {
			puts = append(puts, put)
		}
	}
	return puts
}
