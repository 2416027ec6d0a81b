package edge

import (
	"net/http"
	"os"
	"testing"
)

// TestMain gives every request its own connection. workerd closes an idle connection after 5 s, counted from the start
// of the last request, so on a slow machine it closes one just as the next request is sent.
func TestMain(m *testing.M) {
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = -1
	os.Exit(m.Run())
}
