// Package classroom is the page's part in a class. It encodes and decodes the class's messages for static/class.js,
// which has the connection and the user interface, and lets the run follow the teacher's.
package classroom
