// Package ui is what the features of the simulator page share: one page's elements, its current frame, and the way to
// the engine.
//
// Each feature is a package below this one, and package shell puts them together. A feature's files named *_js.go need
// a browser. Its other files are functions from a frame to nodes (package h), which are tested natively. A control
// carries a value of package action, and features reach each other by performing one.
//
// A document may hold several pages, so a feature finds elements, listens and remembers only through its Env.
package ui
