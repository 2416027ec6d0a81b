//go:build runbook && linux

package runbook

import (
	"fmt"
	"strings"
)

// hangUp ends a shell and its children, as a dropped SSH connection does, once it has made $LIMIT changes.
const hangUp = `
: >/var/lib/changes
counted() {
  local code=0
  command "$@" || code=$?
  case "${*:2}" in
  get\ * | endpoint\ * | *\ list* | snapshot\ status*) return $code ;;
  esac
  echo >>/var/lib/changes
  if [ "$(wc -l </var/lib/changes)" = "$LIMIT" ]; then echo 'Hung up.' >&3; kill -HUP 0; exit 1; fi
  return $code
}
exec 3>&1
for program in etcdctl etcdutl kubectl mv cp rm mkdir chown; do
  eval "$program() { counted $program \"\$@\"; }"
done
`

// interrupt pastes a block again and again. It hangs up after the first change that the block makes, then after the
// second, and so on until the block reaches its end, which has to be a success.
func (o *operator) interrupt(h host, text string) {
	o.Helper()
	for limit := 1; ; limit++ {
		// The new session keeps the signal away from the test.
		out, ok := o.try(h, fmt.Sprintf("cat >/var/lib/pasted <<'END'\n%s%s%s\nEND\n"+
			"LIMIT=%d setsid --wait bash /var/lib/pasted", o.variables[h], hangUp, text, limit))
		// Names of files and IDs of members come from the time in seconds, and no person reconnects within one.
		o.expect(h, "sleep 1", true, "")
		if strings.Contains(out, "Hung up.") {
			o.interruptions++
			continue
		}
		if !ok {
			o.Fatalf("after %d interruptions on %s:\n%s\n%s", limit-1, h.name(), text, out)
		}
		return
	}
}
