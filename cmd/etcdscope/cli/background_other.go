//go:build !unix

package cli

// keepRunningInBackground has nothing to do on systems without job control.
func keepRunningInBackground() {}
