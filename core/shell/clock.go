package shell

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The parts of a shell that print or count simulated time.

// ExitLate is the exit code of a command that timeout has ended.
const ExitLate = 124

// ExitKilled is that of one that it has ended by SIGKILL.
const ExitKilled = 137

// interval reads how long sleep and timeout are to wait: a number, of seconds unless it has a unit.
func interval(text string) (sim.Time, bool) {
	if strings.Trim(text, "0123456789.") == "" {
		text += "s"
	}
	t, err := sim.ParseTime(text)
	return t, err == nil && t <= script.TimeMax
}

// realSleepAccepts reports whether a real sleep would wait with these arguments.
func realSleepAccepts(given string) bool {
	return regexp.MustCompile(`^((\d+\.?\d*|\.\d+|inf|infinity)[smhd]? )+$`).MatchString(given + " ")
}

// sleep waits in simulated time.
func (c *carrier) sleep(args []string, s streams) bool {
	given := strings.Join(args, " ")
	t, ok := interval(given)
	switch {
	case len(args) == 1 && ok:
		return c.call(&Wanted{Sleep: t}, s)
	case realSleepAccepts(given):
		c.refuse(&unsupported.Error{What: "sleep " + given, Instead: "Give one interval of at most 24h."})
	default:
		c.complain(&s, 1, "sleep: invalid time interval "+script.Word(given))
	}
	return true
}

// dateUsual is the format of date without an argument.
const dateUsual = "%a %b %e %H:%M:%S %Z %Y"

// dateFormat returns how date is asked to print the instant: +FORMAT, -I or nothing. -u changes nothing, as the clock
// of a run is UTC.
func dateFormat(args []string) (format string, ok bool) {
	format = dateUsual
	for _, a := range args {
		switch {
		case a == "-u", a == "--utc":
		case a == "-I", a == "--iso-8601", a == "-Idate":
			format = "%F"
		case a == "-Iseconds":
			format = "%FT%T+00:00"
		case strings.HasPrefix(a, "+"):
			format = a[1:]
		default:
			return "", false
		}
	}
	for i := 0; i < len(format); i++ {
		if format[i] == '%' {
			if i++; i == len(format) || !strings.Contains("YymdejHMSFTRsNabzZ%", format[i:i+1]) {
				return "", false
			}
		}
	}
	return format, true
}

func (c *carrier) date(args []string, s streams) bool {
	format, ok := dateFormat(args)
	if !ok {
		c.refuse(dateMisused())
		return true
	}
	c.noteSimulatedDate()
	return c.call(&Wanted{Date: format}, s)
}

func (c *carrier) noteSimulatedDate() {
	c.addNote(msg.New("The simulated date starts at January 1, 2026, 00:00 UTC"))
}

func dateMisused() *unsupported.Error {
	return &unsupported.Error{What: "this form of date",
		Instead: "Use date +FORMAT with %Y %m %d %H %M %S %F %T %s or %N."}
}

const (
	days   = "Sun Mon Tue Wed Thu Fri Sat "
	months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec "
	day    = 24 * 60 * 60
)

// Date writes an instant as date does with a format. It is the answer to a Wanted with one; "" gives "".
func Date(format string, now sim.Time) string {
	if format == "" {
		return ""
	}
	seconds := sim.Epoch + int(now/sim.Second)
	year, month, left := 1970, 0, seconds/day
	for ; left >= 337+monthLength(year, 1); year++ {
		left -= 337 + monthLength(year, 1)
	}
	inYear := left
	for ; left >= monthLength(year, month); month++ {
		left -= monthLength(year, month)
	}
	two := func(n int) string { return strconv.Itoa(100 + n)[1:] }
	y, m, d := strconv.Itoa(year), two(month+1), two(left+1)
	clock, s := two(seconds/3600%24)+":"+two(seconds/60%60), two(seconds%60)
	spaced := d
	if d[0] == '0' {
		spaced = " " + d[1:]
	}
	return strings.NewReplacer("%%", "%", "%Y", y, "%y", y[2:], "%m", m, "%d", d, "%e", spaced, "%F", y+"-"+m+"-"+d,
		"%j", strconv.Itoa(1001 + inYear)[1:], "%H", clock[:2], "%M", clock[3:], "%S", s, "%R", clock, "%T", clock+":"+s,
		"%s", strconv.Itoa(seconds), "%a", days[(seconds/day+4)%7*4:][:3], "%b", months[month*4:][:3],
		"%N", strconv.Itoa(int(sim.Second + now%sim.Second))[1:]+"000", "%z", "+0000", "%Z", "UTC").Replace(format) + "\n"
}

// monthLength returns how many days a month has; January is 0. Up to 2099 each fourth year is a leap year.
func monthLength(year, month int) int {
	if month == 1 && year%4 == 0 {
		return 29
	}
	return int("\x1f\x1c\x1f\x1e\x1f\x1e\x1f\x1f\x1e\x1f\x1e\x1f"[month])
}
