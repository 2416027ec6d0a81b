package scene

import "github.com/etcdscope/etcdscope/web/internal/draw/textsize"

func textWidth(s string, size float64, bold bool) float64 {
	return textsize.Font{Size: size, Bold: bold}.Width(s)
}

// fit shortens a text so that it is at most w wide.
func fit(s string, size float64, bold bool, w float64) string {
	return textsize.Font{Size: size, Bold: bold}.Fit(s, w)
}
