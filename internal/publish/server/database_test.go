package server

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/classtest"
)

// TestSharedRunsLeaveRoomForClasses shares runs until the server refuses even the smallest, and then holds classes.
// Doing so repeatedly shows that runs cannot take over the pages that classes have added to the file and freed.
func TestSharedRunsLeaveRoomForClasses(t *testing.T) {
	limits := databaseLimits
	t.Cleanup(func() { databaseLimits = limits })
	databaseLimits.runsBytes, databaseLimits.bytes = 64<<10, 128<<10
	s, _ := newServer(t, Config{})
	home := listen(t, s)
	share := func(seed, bytes int) int {
		return ask(s, "POST", "/api/runs", fmt.Sprintf("#v=1&seed=%d&a=1000+put+a+%s", seed, strings.Repeat("x", bytes))).Code
	}
	seed := 0
	for range 3 {
		for _, bytes := range []int{1000, 1} {
			status := http.StatusCreated
			for ; status == http.StatusCreated; seed++ {
				status = share(seed, bytes)
			}
			if status != http.StatusInsufficientStorage {
				t.Fatalf("run %d: status %d", seed, status)
			}
		}
		// This stands for classes that take most of the rest, and expire.
		_, err := s.db.Exec("INSERT INTO classes VALUES ('AAAAA', x'00', zeroblob(40000), 0)")
		check(t, err)
		classtest.Results(t, home, classtest.Finish(t, home))
	}
	if status := share(0, 1000); status != http.StatusOK {
		t.Errorf("sharing a run that is stored already: status %d", status)
	}
}
