package site

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/link"
)

func TestPageEscapesItsTitle(t *testing.T) {
	if got := page("<b>", "", ""); strings.Contains(got, "<b>") {
		t.Errorf("the page is %s", got)
	}
}

func TestErrorCodes(t *testing.T) {
	for want, err := range map[string]error{
		"full":      storage(errors.New("D1_ERROR: Exceeded maximum DB size")),
		"too_large": fmt.Errorf("unpacking: %w", link.ErrTooLarge),
		"gone":      context.Canceled,
	} {
		if got := known(err).Code; got != want {
			t.Errorf("%v has the code %s, want %s", err, got, want)
		}
	}
}
