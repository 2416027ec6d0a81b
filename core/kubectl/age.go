package kubectl

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/internal/quantity"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// since returns how long ago an instant was, as tables show it; "<unknown>" if there is none.
func since(now sim.Time, instant string) string {
	t, ok := kubeapi.Instant(instant)
	if !ok {
		return "<unknown>"
	}
	return quantity.Age(now - t)
}

// date writes an instant as mail does: Thu, 01 Jan 2026 00:00:00 +0000.
func date(instant string) string {
	t, ok := kubeapi.Instant(instant)
	if !ok || len(instant) < len("2026-01-01T00:00:00") {
		return instant
	}
	const days, months = "SunMonTueWedThuFriSat", "JanFebMarAprMayJunJulAugSepOctNovDec"
	const firstDay = 4 // 1970 began on a Thursday
	day := (int64(t/sim.Second) + sim.Epoch) / (24 * 3600)
	at := int((day + firstDay) % 7 * 3)
	month, _ := strconv.Atoi(instant[5:7])
	return days[at:at+3] + ", " + instant[8:10] + " " + months[(month-1)*3:month*3] + " " + instant[:4] + " " +
		instant[11:19] + " +0000"
}
