package api

import (
	"errors"
	"strings"
)

// ErrRequest is returned for bytes that are not a request of their method.
var ErrRequest = errors.New("the request is not a valid protobuf message for its method")

// Received is a request as a client has sent it over gRPC.
type Received struct {
	Call Call
	// MemberID is etcd's ID of the member that the call is about. Only a cluster can tell which Member that is.
	MemberID uint64
}

// DecodeRequest reads the protobuf message of a gRPC method, such as "Put". Its errors are ErrRequest, etcd's own for
// a transaction with an empty operation, and one for a method that has no Call.
func DecodeRequest(method string, data []byte) (Received, error) {
	row := rowOfRPC(method)
	if row == nil {
		return Received{}, errors.New("etcd has no method " + Shorten(method) + " that is simulated")
	}

	c := coder{reading: true, lenient: true, rest: data}
	var r Received
	if _, isAlarm := row.Call.(Alarm); row.form.blank == nil || isAlarm { // An entry names the member differently.
		r = c.plainRequest(row.Call)
	} else {
		m := row.form.blank()
		for c.next() {
			m.fields(&c)
		}
		r.Call = row.form.call(m)
	}

	switch call, isRange := r.Call.(Range); {
	case c.bad:
		return Received{}, ErrRequest
	case hasEmptyOp(r.Call):
		return Received{}, errors.New(ErrKeyNotFound) // etcdserver/api/v3rpc/key.go, checkRequestOp
	case isRange && method == rangeStreamRPC:
		call.Stream = true
		r.Call = call
	}
	return r, nil
}

// EncodeRequest returns the gRPC method and the protobuf message of a call on keys, or of a LeaseGrant.
func EncodeRequest(call Call) (method string, data []byte) {
	row := RowOf(call)
	var c coder
	row.form.message(call).fields(&c)
	return row.RPC, c.out
}

const rangeStreamRPC = "RangeStream"

func rowOfRPC(name string) *Row {
	if name == rangeStreamRPC {
		return &table[methodRange]
	}
	for _, rows := range [...][]Row{table[:], authTable[:]} {
		for i := range rows {
			if row := &rows[i]; row.RPC == name && name != "" && row.Call != nil && row != &table[methodSnapshot] {
				return row
			}
		}
	}
	return nil
}

// plainRequest reads a request that has no form. Those have only numbers in their first three fields, and a list of
// URLs in one of them.
func (c *coder) plainRequest(blank Call) Received {
	var field [4]uint64
	var urls []string
	for c.next() {
		switch {
		case c.field >= len(field):
		case c.bytes != nil:
			urls = append(urls, string(c.bytes))
		default:
			field[c.field] = c.number
		}
	}
	peerURLs := strings.Join(urls, ",")

	switch blank.(type) {
	case LeaseKeepAlive:
		return Received{Call: LeaseKeepAlive{ID: int64(field[1])}}
	case LeaseTimeToLive:
		return Received{Call: LeaseTimeToLive{ID: int64(field[1]), Keys: field[2] != 0}}
	case MemberAdd:
		return Received{Call: MemberAdd{PeerURL: peerURLs, Learner: field[2] != 0}}
	case MemberUpdate:
		return Received{Call: MemberUpdate{PeerURL: peerURLs}, MemberID: field[1]}
	case MemberRemove, MemberPromote, MoveLeader:
		return Received{Call: blank, MemberID: field[1]}
	case MemberList:
		return Received{Call: MemberList{Serializable: field[1] == 0}}
	case HashKV:
		return Received{Call: HashKV{Revision: int64(field[1])}}
	case Alarm:
		c.bad = c.bad || field[1] > uint64(AlarmDeactivate) || field[3] > uint64(AlarmCorrupt)
		return Received{Call: Alarm{Action: AlarmAction(field[1]), Alarm: AlarmType(field[3])}, MemberID: field[2]}
	}
	return Received{Call: blank}
}

func hasEmptyOp(c Call) bool {
	txn, isTxn := c.(Txn)
	if !isTxn {
		return c == nil
	}
	for _, ops := range [...][]Call{txn.Success, txn.Failure} {
		for _, op := range ops {
			if hasEmptyOp(op) {
				return true
			}
		}
	}
	return false
}
