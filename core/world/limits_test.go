package world_test

import "testing"

// The errors and exit codes are those of etcdctl 3.6.16; test/oracle/ctl compares more of them.
func TestClientLimits(t *testing.T) {
	const tooLarge = `"Error: rpc error: code = ResourceExhausted desc = `
	for name, text := range map[string]string{
		"the client refuses a request over 2 MiB": `put k --size 2097152
			run 1s
			expect c1.output == ` + tooLarge + `trying to send message larger than max (2097160 vs. 2097152)"
			expect c1.last == failed`,
		"the member refuses one of 2 MiB": `put k --size 2097144
			run 1s
			expect c1.output == "Error: etcdserver: request is too large"`,
		"the member's gRPC server has a limit too": `put k --size 2097152 --max-request-bytes 3000000
			run 1s
			expect c1.output == ` + tooLarge + `grpc: received message larger than max (2097160 vs. 2097152)"`,
		"a write takes effect although its response is too large": `put color blue --prev-kv --max-recv-bytes 30
			run 1s
			expect c1.output contains "grpc: received message larger than max (" and n1.value color == blue`,
		"a load of requests that cannot be sent lets time pass": `load --clients 2 --val-size 2097152
			run 20ms
			load off
			run 20ms
			expect c1.last == failed and n1.revision == 2`,
		"a watch exits at the first event that it cannot print": `watch color -w table
			run 1s
			put color blue --client c2
			run 1s
			expect c1.exit == 4 and n1.watchers == 0`,
		"a watch of an empty range is canceled": `watch foo a --rev 5
			run 1s
			expect c1.exit == 5 and c1.output contains "watch was canceled (mvcc: watcher range is empty)"`,
		"a lock that cannot be printed exits and keeps its key": `lock build -w table
			run 1s
			expect c1.exit == 4 and n1.revision == 3`,
		"--dial-timeout bounds the wait for the first keep-alive": `pause n1
			lease keep-alive 7b --dial-timeout 8s
			lease keep-alive 7b --client c2
			run 6s
			expect c2.exit == 0 and c1.exit == none
			run 5s
			expect c1.exit == 0`,
		"--keepalive-timeout and --keepalive-time decide when a silent connection breaks": `disk n1 stall
			put color blue --command-timeout 1m --keepalive-timeout 1s
			put color pink --command-timeout 1m --keepalive-time 0s --client c2
			run 1s
			pause n1
			run 12s
			expect c1.output contains "keepalive ping failed"
			run 20s
			expect c2.last == waiting`,
	} {
		t.Run(name, func(t *testing.T) { checkScript(t, oneMember+text+"\nexpect violations == 0") })
	}
}
