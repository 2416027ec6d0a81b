package drive

import (
	"context"
	"errors"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

func TestACrashedTabIsReported(t *testing.T) {
	if _, is := browser.engine.(*chromium); !is {
		t.Skip("only Chromium reports crashes")
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	opened, err := browser.open(Setting{}, func(complaint string) {
		if complaint == "the tab crashed" {
			cancel()
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	defer opened.close()
	go func() { _ = chromedp.Do(opened.(*chromiumTab).ctx, call(page.Crash, cdp.Empty{})) }() // It is never answered.
	<-ctx.Done()
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		t.Error("the crash was not reported")
	}
}
