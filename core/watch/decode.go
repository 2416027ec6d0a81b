package watch

import "github.com/etcdscope/etcdscope/core/pb"

// DecodeRequest reads etcd's WatchRequest. It returns nil for one that asks for nothing, which etcd ignores, and false
// for bytes that are no protobuf message.
func DecodeRequest(data []byte) (r *Request, ok bool) {
	for len(data) > 0 {
		var f pb.Field
		f, data, ok = pb.Next(data)
		if !ok {
			return nil, false
		}
		kind := f.Field - 1 // The fields of the oneof are in the order of the kinds.
		if kind > int(Progress) {
			continue
		}
		r = &Request{Kind: RequestKind(kind)}
		if !r.decodeFields(f.Bytes) {
			return nil, false
		}
	}
	return r, true
}

func (r *Request) decodeFields(data []byte) bool {
	for len(data) > 0 {
		f, rest, ok := pb.Next(data)
		if !ok {
			return false
		}
		data = rest

		switch {
		case r.Kind == Create:
			r.decodeCreateField(f)
		case r.Kind == Cancel && f.Field == 1:
			r.WatchID = int64(f.Number)
		}
	}
	return true
}

func (r *Request) decodeCreateField(f pb.Field) {
	switch f.Field {
	case 1:
		r.Key = string(f.Bytes)
	case 2:
		r.End = string(f.Bytes)
	case 3:
		r.Start = int64(f.Number)
	case 4:
		r.ProgressNotify = f.Number != 0
	case 5:
		if f.Kind == pb.Varint {
			r.addFilter(f.Number)
		}
		for _, packed := range f.Bytes {
			r.addFilter(uint64(packed))
		}
	case 6:
		r.PrevKV = f.Number != 0
	case 7:
		r.WatchID = int64(f.Number)
	case 8:
		r.Fragment = f.Number != 0
	}
}

func (r *Request) addFilter(filter uint64) {
	const noPut, noDelete = 0, 1
	r.NoPut = r.NoPut || filter == noPut
	r.NoDelete = r.NoDelete || filter == noDelete
}
