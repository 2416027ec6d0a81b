package tr_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

func TestNumbers(t *testing.T) {
	defer tr.Use(nil)
	nested := msg.New("%s: %v.", "1.5", msg.Number("1,234.5").Text()).Freeze()
	for language, po := range []string{"", "msgid \"\"\nmsgstr \"Language: vi\\n\"\n"} {
		catalog, err := tr.Parse(po)
		if err != nil {
			t.Fatal(err)
		}
		tr.Use(catalog)
		for _, c := range [][3]string{
			{tr.Grouped(1_234_567), "1,234,567", "1.234.567"},
			{tr.Size(1_500_000), "1.5 MB", "1,5 MB"},
			{tr.Span(int64(1900)), "1.9 ms", "1,9 ms"},
			{tr.Fraction(125, 100), "1.25", "1,25"},
			{tr.Clock(int64(123_216_000)), "2:03.216", "2:03,216"},
			{tr.T("%.2g, %s, %s.", 0.251, "v3.6", tr.Grouped(1000)), "0.25, v3.6, 1,000.", "0,25, v3.6, 1.000."},
			{tr.Of(nested), "1.5: 1,234.5.", "1.5: 1.234,5."},
			{nested.Message().String(), "1.5: 1,234.5.", "1.5: 1,234.5."},
		} {
			if got, want := c[0], c[1+language]; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	}
}
