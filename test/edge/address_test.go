package edge

import (
	"fmt"
	"net/http"
	"testing"
)

func TestTheRateLimitCountsAnIPv6NetworkAsOneClient(t *testing.T) {
	home, _ := launch(t, "strict")
	isLimited := func(address string) bool {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, home+"api/runs", nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("CF-Connecting-IP", address)
		res, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		return res.StatusCode == http.StatusTooManyRequests
	}

	// The limit is three a minute, and a new minute may begin meanwhile.
	forms := []string{"2001:db8::%x", "2001:db8:0:0:%x::", "2001:db8::%x:0:0:1", "2001:0DB8:0:0:1:2:3:%x"}
	refused := 0
	for i := range 12 {
		if isLimited(fmt.Sprintf(forms[i%len(forms)], i+1)) {
			refused++
		}
	}
	if refused < 6 {
		t.Errorf("only %d of 12 requests from one /64 were refused", refused)
	}
	for _, other := range []string{"2001:db8:0:1::1", "2001:db8::1:0:0:0:1", "192.0.2.1"} {
		if isLimited(other) {
			t.Errorf("%s is limited too", other)
		}
	}
}
