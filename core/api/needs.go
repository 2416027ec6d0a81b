package api

import "slices"

// Needs returns the permissions that a request for keys requires, in the order in which etcd checks them. A transaction
// needs those of its comparisons and of both branches, whichever would run. The keys of a lease are not included.
func Needs(call Call) (list []Permission) {
	switch c := call.(type) {
	case Range:
		return []Permission{{PermitRead, c.Key, c.End}}
	case Put:
		return writeNeeds(c.Key, "", c.PrevKV)
	case DeleteRange:
		return writeNeeds(c.Key, c.End, c.PrevKV)
	case Txn:
		for _, compare := range c.Compare {
			list = append(list, Permission{PermitRead, compare.Key, compare.End})
		}
		for _, op := range slices.Concat(c.Success, c.Failure) {
			list = append(list, Needs(op)...)
		}
	}
	return list
}

func writeNeeds(key, end string, alsoReads bool) []Permission {
	if alsoReads {
		return []Permission{{PermitWrite, key, end}, {PermitRead, key, end}}
	}
	return []Permission{{PermitWrite, key, end}}
}
