package dom

import "syscall/js"

// Scope owns listeners and callbacks, so that they can all be ended at once.
type Scope struct {
	enter     func()
	abort     js.Value
	functions []js.Func
	observers []js.Value
	timers    []*Timer
	closed    bool
}

// NewScope returns a scope that calls enter before each of its callbacks.
func NewScope(enter func()) *Scope {
	return &Scope{enter: enter, abort: js.Global().Get("AbortController").New()}
}

// Func returns a function that JavaScript can call until the scope is closed.
func (s *Scope) Func(do func(args []js.Value) any) js.Func {
	f := js.FuncOf(func(_ js.Value, args []js.Value) any {
		s.enter()
		return do(args)
	})
	s.functions = append(s.functions, f)
	return f
}

// Callback is Func for a function that takes at most one argument and returns nothing.
func (s *Scope) Callback(do func(js.Value)) js.Func {
	return s.Func(func(args []js.Value) any {
		do(append(args, js.Undefined())[0])
		return nil
	})
}

// Once returns a callback that is released after its first call.
func (s *Scope) Once(do func(js.Value)) (f js.Func) {
	f = js.FuncOf(func(_ js.Value, args []js.Value) any {
		f.Release()
		s.enter()
		do(append(args, js.Undefined())[0])
		return nil
	})
	return f
}

// Await calls one of two functions when a promise settles, unless the scope has been closed by then.
func (s *Scope) Await(promise js.Value, fulfilled, rejected func(js.Value)) {
	settled := js.Global().Get("Promise").Call("allSettled", []any{promise})
	settled.Call("then", s.Once(func(results js.Value) {
		if s.closed {
			return
		}
		result := results.Index(0)
		if result.Get("status").String() == "fulfilled" {
			fulfilled(result.Get("value"))
		} else {
			rejected(result.Get("reason"))
		}
	}))
}

// On listens to an element.
func (s *Scope) On(e Element, event string, do func(Event)) { s.OnValue(e.Value, event, do) }

// OnWindow listens to the window.
func (s *Scope) OnWindow(event string, do func(Event)) { s.OnValue(js.Global(), event, do) }

// OnValue listens to any event target.
func (s *Scope) OnValue(target js.Value, event string, do func(Event)) {
	target.Call("addEventListener", event, s.Callback(func(v js.Value) { do(wrapEvent(v)) }),
		map[string]any{"signal": s.abort.Get("signal")})
}

// OnResize calls a function when an element changes its size. The layout is up to date then, so measuring is cheap.
func (s *Scope) OnResize(e Element, do func()) {
	observer := js.Global().Get("ResizeObserver").New(s.Callback(func(js.Value) { do() }))
	observer.Call("observe", e.Value)
	s.observers = append(s.observers, observer)
}

// Close ends all listeners and timers, and releases all callbacks.
func (s *Scope) Close() {
	s.closed = true
	for _, timer := range s.timers {
		timer.Stop()
	}
	s.abort.Call("abort")
	for _, observer := range s.observers {
		observer.Call("disconnect")
	}
	for _, f := range s.functions {
		f.Release()
	}
}

// Timer calls a function after a delay.
type Timer struct {
	callback js.Func
	id       js.Value
}

// NewTimer returns a timer that is not running.
func (s *Scope) NewTimer(do func()) *Timer {
	timer := &Timer{callback: s.Callback(func(js.Value) { do() })}
	s.timers = append(s.timers, timer)
	return timer
}

// Start starts the timer, or starts it over.
func (t *Timer) Start(milliseconds int) {
	t.Stop()
	t.id = js.Global().Call("setTimeout", t.callback, milliseconds)
}

// Stop stops the timer.
func (t *Timer) Stop() { js.Global().Call("clearTimeout", t.id) }
