package yaml

import "unicode"

// natural orders keys: numbers within them count as numbers, letters come last (go.yaml.in/yaml/v2 sorter.go).
func natural(a, b string) int {
	x, y := []rune(a), []rune(b)
	for i := range min(len(x), len(y)) {
		if x[i] == y[i] {
			continue
		}
		if letter := unicode.IsLetter(x[i]); letter != unicode.IsLetter(y[i]) {
			if letter {
				return 1
			}
			return -1
		} else if letter {
			return int(x[i]) - int(y[i])
		}
		lead := int64(0)
		for j := i - 1; (x[i] == '0' || y[i] == '0') && j >= 0 && unicode.IsDigit(x[j]); j-- {
			if x[j] != '0' {
				lead = 1
			}
		}
		n, nx := number(x[i:], lead)
		m, my := number(y[i:], lead)
		switch {
		case n != m:
			return sign(n < m)
		case nx != my:
			return nx - my
		}
		return int(x[i]) - int(y[i])
	}
	return len(x) - len(y)
}

func sign(less bool) int {
	if less {
		return -1
	}
	return 1
}

// number reads the digits that a text begins with, behind those that went before.
func number(s []rune, n int64) (value int64, length int) {
	for length < len(s) && unicode.IsDigit(s[length]) {
		n = n*10 + int64(s[length]-'0')
		length++
	}
	return n, length
}
