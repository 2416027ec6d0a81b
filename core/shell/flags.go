package shell

import (
	"errors"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// filter is a program that makes a text of its input.
type filter struct {
	name    string
	streams bool   // what it makes of a line does not depend on later ones: it prints at once
	usage   string // what of it there is
}

// result is what a filter prints, and its exit code.
type result struct {
	out, err string
	exit     int
	refusal  *unsupported.Error // if set, the rest does not count
}

func mistaken(exit int, text string) result { return result{err: text + "\n", exit: exit} }

func notSimulated(what, instead string) result {
	return result{refusal: &unsupported.Error{What: what, Instead: instead}}
}

// failure turns an error into a refusal if it is one, and otherwise into the program's own error.
func failure(name string, exit int, err error) result {
	var refusal *unsupported.Error
	if errors.As(err, &refusal) {
		return result{refusal: refusal}
	}
	return mistaken(exit, name+": "+err.Error())
}

// misused says what of a filter there is.
func misused(name string) result { return notSimulated("this form of "+name, usageOf(name)) }

func usageOf(name string) string { return "Use: " + findFilter(name).usage }

// filters are all there are. How many of a program's flags there are is in usage, for the refusal of others.
var filters = [...]filter{
	{"grep", true, "grep [-E -F -a -o -v -i -c -n -w -x -q -r -l -h -H] [-A N] [-B N] [-C N] [-m N] [-e] PATTERN"},
	{"egrep", true, "egrep [-o -v -i -c -n -w -x -q] PATTERN"},
	{"fgrep", true, "fgrep [-o -v -i -c -n -w -x -q] TEXT"},
	{"cut", true, "cut -d C -f LIST [-s], cut -c LIST"},
	{"head", true, "head [-n N] [-c N]"},
	{"tail", false, "tail [-n N] [-n +N] [-c N]"},
	{"wc", false, "wc [-l -w -c -m]"},
	{"sort", false, "sort [-n -h -r -u -f -b -s] [-t C] [-k FIELD[,FIELD]]"},
	{"uniq", false, "uniq [-c -d -u -i]"},
	{"sed", true, "sed [-n -E -i[SUFFIX]] 's/PATTERN/TEXT/g', '/PATTERN/d', '2,3p', '$a TEXT', i, c, n, q, { }"},
	{"tr", true, "tr [-d -s -c] SET [SET]"},
	{"jq", true, "jq [-r -c -j -e -s -n -R -S --tab --indent N --arg NAME TEXT --argjson NAME JSON] PROGRAM"},
	{"awk", true, "awk [-F SEPARATOR] [-v NAME=VALUE] PROGRAM"},
	{"cat", true, "cat [-n]"},
	{"hexdump", false, "hexdump -C [-v]"},
	{"paste", false, "paste -s [-d C]"},
	{"base64", false, "base64 [-d] [-w N]"},
}

func findFilter(name string) *filter {
	for i := range filters {
		if filters[i].name == name {
			return &filters[i]
		}
	}
	return nil
}

// flags takes a filter's flags off its arguments. valued are the letters whose flag takes a value, glued or as the next
// argument.
type flags struct {
	set    string // the letters that were given
	values []string
	rest   []string
	bad    string // a flag that there is none of

	program string   // the filter that they are for
	files   []string // that it reads
	implied bool     // files is the working directory, which grep -r searches by default
}

// parseFlags reads the flags that take no value (plain) and those that take one (valued). Long lists their long names,
// as in "--count=c --quiet=q".
func parseFlags(args []string, plain, valued, long string) flags {
	var f flags
	for i := 0; i < len(args); i++ {
		a := args[i]
		if a == "--" {
			f.rest = append(f.rest, args[i+1:]...)
			break
		}
		if name, value, _ := strings.Cut(a, "="); strings.HasPrefix(a, "--") {
			_, letter, known := strings.Cut(" "+long, " "+name+"=")
			if !known {
				f.bad = name
				return f
			}
			a = "-" + letter[:1] + value
		}
		if len(a) < 2 || a[0] != '-' {
			f.rest = append(f.rest, a)
			continue
		}
		for j := 1; j < len(a); j++ {
			value := strings.IndexByte(valued, a[j]) >= 0
			if !value && strings.IndexByte(plain, a[j]) < 0 {
				f.bad = "-" + a[j:j+1]
				return f
			}
			f.set += a[j : j+1]
			v := ""
			if value {
				if v = a[j+1:]; v == "" && i+1 < len(args) {
					i++
					v = args[i]
				}
				j = len(a)
			}
			f.values = append(f.values, v)
		}
	}
	return f
}

func (f *flags) has(letter byte) bool { return strings.IndexByte(f.set, letter) >= 0 }

// value returns the last value of a flag.
func (f *flags) value(letter byte) string {
	if i := strings.LastIndexByte(f.set, letter); i >= 0 {
		return f.values[i]
	}
	return ""
}

// filterFlags reads a filter's arguments.
func filterFlags(program string, args []string) (f flags) {
	switch program {
	case "egrep":
		return filterFlags("grep", append([]string{"-E"}, args...))
	case "fgrep":
		return filterFlags("grep", append([]string{"-F"}, args...))
	case "grep":
		f = parseFlags(args, grepPlain, "eABCm", grepLong)
	case "sed":
		f = parseFlags(inPlaceFlag(args), sedPlain, "ei", sedLong)
	case "jq":
		f = jqFlagsOf(args)
	case "cat":
		f = parseFlags(args, "n", "", "--number=n")
	case "hexdump":
		f = parseFlags(args, "Cv", "", "--canonical=C")
	case "paste":
		f = parseFlags(args, "s", "d", "--serial=s --delimiters=d")
	case "base64":
		f = parseFlags(args, "d", "w", "--decode=d --wrap=w")
	case "cut":
		f = parseFlags(args, "sn", "dfcb", "--only-delimited=s --delimiter=d --fields=f --characters=c --bytes=b")
	case "head", "tail":
		f = parseFlags(numberFlag(args, "-n"), "q", "nc", amountLong)
	case "wc":
		f = parseFlags(args, "lwcm", "", "--lines=l --words=w --bytes=c --chars=m")
	case "uniq":
		f = parseFlags(args, "cdui", "", "--count=c --repeated=d --unique=u --ignore-case=i")
	case "sort":
		f = parseFlags(args, "nhrufsb", "kt", sortFlags)
	case "awk":
		f = parseFlags(args, "", "Fv", "--field-separator=F --assign=v")
	}

	f.program = program
	f.files = f.rest
	if program == "awk" || program == "jq" || (program == "grep" || program == "sed") && !f.has('e') {
		f.files = f.rest[min(1, len(f.rest)):] // the first is its pattern or program
	}
	if f.recurses() && len(f.files) == 0 {
		f.files = []string{"."}
		f.implied = true
	}
	return f
}

func (f *flags) recurses() bool { return f.program == "grep" && (f.has('r') || f.has('R')) }

// readsFiles reports whether a filter reads anything but its standard input.
func (f *flags) readsFiles() bool { return len(f.files) > 1 || len(f.files) == 1 && f.files[0] != "-" }

// refused says that a filter has no such flag here.
func (f *flags) refused() (result, bool) {
	if f.bad == "" {
		return result{}, false
	}
	return notSimulated(f.program+" "+f.bad, usageOf(f.program)), true
}

// split cuts a text into lines without their ends.
func split(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}
