package cmdtext

import (
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Consequence says what a command leads to, or returns "" if that goes without saying.
func Consequence(c script.Command) string {
	if _, adds := c.(script.ServerAdd); adds {
		return tr.T("It lists every object from etcd, then watches for changes.")
	}
	if script.ServerOf(c) == "" {
		return consequenceInEtcd(c)
	}
	switch c.(type) {
	case script.Crash:
		return tr.T("It loses its caches, but every object is safe in etcd.")
	case script.Restart:
		return tr.T("It refills its caches from etcd. Until then, clients are told to retry later.")
	case script.Pause:
		return tr.T("Its clients get no response and cannot tell why.")
	}
	return ""
}

// consequenceInEtcd says what comes of a command to members, disks and the network.
func consequenceInEtcd(c script.Command) string {
	switch x := c.(type) {
	case script.Crash:
		if x.Clean {
			return tr.T("It shuts down cleanly. If it is the leader, it hands over first.")
		}
		return tr.T("It loses everything in memory. What was on its disk is safe.")
	case script.Restart:
		return tr.T("It replays its log from disk, then gets what it missed from the leader.")
	case script.Pause:
		return tr.T("It is frozen and does not notice time passing. Messages to it queue up.")
	case script.Cut:
		if x.Both {
			return tr.T("%s and %s can no longer reach each other.", x.From, x.To)
		}
		return tr.T("%s no longer receives messages from %s. This does not affect the other direction.", x.To, x.From)
	case script.ExpireCert:
		return tr.T("Connections that are already open keep working. New ones that check this certificate fail.")
	case script.Split:
		return tr.T("Members can only reach others on their side of the partition.")
	case script.Heal:
		return tr.T("No link is blocked now.")
	case script.Disk:
		if x.Member == script.All {
			break
		}
		switch x.State {
		case script.DiskSlow:
			return tr.T("Every write to its disk takes %d times as long.", x.Factor)
		case script.DiskStall:
			return tr.T("Writes to its disk hang until you restore it.")
		case script.DiskFull:
			return tr.T("Its process will crash the next time it writes to disk.")
		}
	}
	return ""
}
