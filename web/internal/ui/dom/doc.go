// Package dom is the page's access to the browser: elements, events, timers and storage. It builds on
// honnef.co/go/js/dom/v2 and adds what that library lacks, such as dialogs, pointer events and abortable listeners.
//
// It replaces the library's methods that return an interface. Those try some sixty constructors to find an element's
// type, which takes 87 µs per call and makes the linker keep all of them.
package dom
