package drive

import (
	"context"
	"strconv"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/memory"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// Retained is what a page's main thread keeps alive.
type Retained struct {
	Nodes     int // including those that are no longer in the document
	Listeners int
	Objects   int // of JavaScript
}

// Retained collects garbage and counts what is left. Only Chromium can tell, so other browsers report nothing.
func (p *Page) Retained() Retained {
	p.t.Helper()
	tab, isChromium := p.tab.(*chromiumTab)
	if !isChromium {
		return Retained{}
	}

	var r Retained
	err := tab.do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) (err error) {
		r.Objects, err = countObjects(ctx, target)
		if err != nil {
			return err
		}
		if _, err := cdp.Call(ctx, target, heapprofiler.CollectGarbage, cdp.Empty{}); err != nil {
			return err
		}
		counters, err := cdp.Call(ctx, target, memory.GetDOMCounters, cdp.Empty{})
		if err != nil {
			return err
		}
		r.Nodes = int(counters.Nodes)
		r.Listeners = int(counters.JsEventListeners)
		return nil
	}))
	if err != nil {
		p.t.Fatalf("counting what the page retains: %v", err)
	}
	return r
}

// RetainedByWorker evaluates a count in the page's first worker, and then counts the worker's JavaScript objects. Like
// Retained, it reports nothing outside Chromium.
func (p *Page) RetainedByWorker(expression string) (count, objects int) {
	p.t.Helper()
	tab, isChromium := p.tab.(*chromiumTab)
	if !isChromium {
		return 0, 0
	}
	worker := tab.worker.Load()
	if worker == nil {
		p.t.Fatalf("the page has no worker")
	}

	err := worker.do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) (err error) {
		count, err = chromedp.Run(ctx, chromedp.Evaluate[int](expression))
		if err != nil {
			return err
		}
		objects, err = countObjects(ctx, target)
		return err
	}))
	if err != nil {
		p.t.Fatalf("counting what the worker retains: %v", err)
	}
	return count, objects
}

func countObjects(ctx context.Context, target *chromedp.Target) (int, error) {
	prototype, err := cdp.Call(ctx, target, runtime.Evaluate, runtime.EvaluateParams{Expression: "Object.prototype"})
	if err != nil {
		return 0, err
	}
	found, err := cdp.Call(ctx, target, runtime.QueryObjects,
		runtime.QueryObjectsParams{PrototypeObjectID: prototype.Result.ObjectID})
	if err != nil {
		return 0, err
	}

	// Emptying the list keeps it from retaining what it has found.
	length, err := cdp.Call(ctx, target, runtime.CallFunctionOn, runtime.CallFunctionOnParams{
		ObjectID: found.Objects.ObjectID, FunctionDeclaration: "function () { return this.splice(0).length; }"})
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(string(length.Result.Value))
}
