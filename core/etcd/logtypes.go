package etcd

import "github.com/etcdscope/etcdscope/internal/etcdlog"

// The types of a member's log, for readers outside core.
type (
	LogLine  = etcdlog.Line  // one line
	LogKind  = etcdlog.Kind  // which of etcd's messages a line is
	LogLevel = etcdlog.Level // how severe it is
)

// LogInfo is the lowest LogLevel.
const LogInfo = etcdlog.Info
