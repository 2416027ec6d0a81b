// Package console is the command line at the bottom of the page, and its output.
package console
