package tr

import (
	"fmt"
	"io"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
)

var swapSeparators = strings.NewReplacer(",", ".", ".", ",")

func (c *Catalog) number(english string) string {
	if c == nil || !c.decimalComma {
		return english
	}
	return swapSeparators.Replace(english)
}

// fractional is a float64 argument, which is converted after its verb has formatted it.
type fractional struct {
	catalog *Catalog
	value   float64
}

func (f fractional) Format(s fmt.State, verb rune) {
	_, _ = io.WriteString(s, f.catalog.number(fmt.Sprintf(fmt.FormatString(s, verb), f.value))) // s is a buffer.
}

// Number converts a quantity in English notation, such as "1,000" or "1.5 MB", to the current language. The result is
// only for showing: never parse it, put it in a command or convert it again.
func Number(english string) string { return Current().number(english) }

// Grouped is text.Grouped in the current language.
func Grouped(n int64) string { return Number(text.Grouped(n)) }

// Size is text.Size in the current language.
func Size(bytes int64) string { return Number(text.Size(bytes)) }

// Fraction is text.Fraction in the current language.
func Fraction(n, unit int64) string { return Number(text.Fraction(n, unit)) }

// Span is text.Span in the current language.
func Span[T ~int64](span T) string { return Number(text.Span(span)) }

// Clock is text.Clock in the current language.
func Clock[T ~int64](at T) string { return Number(text.Clock(at)) }
