package gateway

import "strings"

// schemas lists the fields of each request in etcd's rpc.proto as name:type. The type of a repeated field starts with
// "[]", and a field of a oneof ends with ":" and the oneof's name.
var schemas = [...]struct{ name, fields string }{
	{"Empty", ""},
	{"RangeRequest", "key:bytes range_end:bytes limit:int64 revision:int64 sort_order:SortOrder " +
		"sort_target:SortTarget serializable:bool keys_only:bool count_only:bool min_mod_revision:int64 " +
		"max_mod_revision:int64 min_create_revision:int64 max_create_revision:int64"},
	{"PutRequest", "key:bytes value:bytes lease:int64 prev_kv:bool ignore_value:bool ignore_lease:bool"},
	{"DeleteRangeRequest", "key:bytes range_end:bytes prev_kv:bool"},
	{"TxnRequest", "compare:[]Compare success:[]RequestOp failure:[]RequestOp"},
	{"Compare", "result:CompareResult target:CompareTarget key:bytes range_end:bytes version:int64:target_union " +
		"create_revision:int64:target_union mod_revision:int64:target_union value:bytes:target_union " +
		"lease:int64:target_union"},
	{"RequestOp", "request_range:RangeRequest:request request_put:PutRequest:request " +
		"request_delete_range:DeleteRangeRequest:request request_txn:TxnRequest:request"},
	{"CompactionRequest", "revision:int64 physical:bool"},
	{"WatchRequest", "create_request:WatchCreateRequest:request_union " +
		"cancel_request:WatchCancelRequest:request_union progress_request:Empty:request_union"},
	{"WatchCreateRequest", "key:bytes range_end:bytes start_revision:int64 progress_notify:bool " +
		"filters:[]FilterType prev_kv:bool watch_id:int64 fragment:bool"},
	{"WatchCancelRequest", "watch_id:int64"},
	{"LeaseGrantRequest", "TTL:int64 ID:int64"},
	{"LeaseRequest", "ID:int64"},
	{"LeaseTimeToLiveRequest", "ID:int64 keys:bool"},
	{"MemberListRequest", "linearizable:bool"},
	{"AlarmRequest", "action:AlarmAction memberID:uint64 alarm:AlarmType"},
	{"HashKVRequest", "revision:int64"},
	{"NameRequest", "name:string"},
	{"RoleRequest", "role:string"},
	{"AuthenticateRequest", "name:string password:string"},
	{"AuthUserAddRequest", "name:string password:string options:UserAddOptions hashedPassword:string"},
	{"UserAddOptions", "no_password:bool"},
	{"AuthUserChangePasswordRequest", "name:string password:string hashedPassword:string"},
	{"AuthUserGrantRoleRequest", "user:string role:string"},
	{"AuthUserRevokeRoleRequest", "name:string role:string"},
	{"AuthRoleGrantPermissionRequest", "name:string perm:Permission"},
	{"Permission", "permType:PermissionType key:bytes range_end:bytes"},
	{"AuthRoleRevokePermissionRequest", "role:string key:bytes range_end:bytes"},
	{"LockRequest", "name:bytes lease:int64"},
	{"UnlockRequest", "key:bytes"},
	{"CampaignRequest", "name:bytes lease:int64 value:bytes"},
	{"ProclaimRequest", "leader:LeaderKey value:bytes"},
	{"ResignRequest", "leader:LeaderKey"},
	{"LeaderRequest", "name:bytes"},
	{"LeaderKey", "name:bytes key:bytes rev:int64 lease:int64"},
}

// enums lists the values of each enum, from 0 up.
var enums = [...]struct{ name, values string }{
	{"SortOrder", "NONE ASCEND DESCEND"},
	{"SortTarget", "KEY VERSION CREATE MOD VALUE"},
	{"CompareResult", "EQUAL GREATER LESS NOT_EQUAL"},
	{"CompareTarget", "VERSION CREATE MOD VALUE LEASE"},
	{"FilterType", "NOPUT NODELETE"},
	{"AlarmAction", "GET ACTIVATE DEACTIVATE"},
	{"AlarmType", "NONE NOSPACE CORRUPT"},
	{"PermissionType", "READ WRITE READWRITE"},
}

type field struct {
	name, kind, oneof string
	repeated          bool
}

// findField returns a message's field by either spelling of its name, such as range_end or rangeEnd.
func findField(messageType, name string) (field, bool) {
	for _, s := range schemas {
		if s.name != messageType {
			continue
		}
		for text := range strings.FieldsSeq(s.fields) {
			parts := strings.Split(text+":", ":")
			if name == parts[0] || name == camelCase(parts[0]) {
				kind, repeated := strings.CutPrefix(parts[1], "[]")
				return field{name: parts[0], kind: kind, oneof: parts[2], repeated: repeated}, true
			}
		}
	}
	return field{}, false
}

func camelCase(name string) string {
	words := strings.Split(name, "_")
	for i := 1; i < len(words); i++ {
		words[i] = strings.ToUpper(words[i][:1]) + words[i][1:]
	}
	return strings.Join(words, "")
}

// enumValues returns nil for a type that is not an enum.
func enumValues(kind string) []string {
	for _, e := range enums {
		if e.name == kind {
			return strings.Fields(e.values)
		}
	}
	return nil
}
