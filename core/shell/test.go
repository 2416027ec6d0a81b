package shell

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// test is [ … ] with one comparison or one question about a file.
func (c *carrier) test(argv []string, s streams) (ended bool) {
	args := argv[1:]
	if closing := strings.ReplaceAll(argv[0], "[", "]"); closing != "test" {
		if len(args) == 0 || args[len(args)-1] != closing {
			c.complain(&s, exitUsage, argv[0]+": missing "+closing)
			return true
		}
		args = args[:len(args)-1]
	}
	not := len(args) > 1 && args[0] == "!"
	if not {
		args = args[1:]
	}
	holds, ended := false, true
	switch {
	case len(args) == 0:
	case len(args) == 1:
		holds = args[0] != ""
	case len(args) == 2 && (args[0] == "-n" || args[0] == "-z"):
		holds = (args[1] == "") == (args[0] == "-z")
	case len(args) == 2 && isFileTest(args[0]):
		holds, ended = c.testFile(args[0], args[1])
	case len(args) == 2 && (args[0] == "=" || args[0] == "==" || args[0] == "!=" || numberTests(args[0]) != ""):
		c.complain(&s, exitUsage, argv[0]+": "+args[0]+": unary operator expected") // an empty variable without quotes
		return true
	case len(args) == 3 && (args[1] == "=" || args[1] == "==" || args[1] == "!="):
		holds = (args[0] == args[2]) == (args[1] != "!=")
	case len(args) == 3 && numberTests(args[1]) != "":
		var n [2]int64
		for i := range n {
			var err error
			n[i], err = strconv.ParseInt(strings.TrimSpace(args[2*i]), 10, 64)
			if err != nil {
				c.complain(&s, exitUsage, argv[0]+": "+args[2*i]+": integer expression expected")
				return true
			}
		}
		holds = strings.IndexByte(numberTests(args[1]), "<=>"[cmp.Compare(n[0], n[1])+1]) >= 0
	default:
		c.refuse(&unsupported.Error{What: "the test " + strings.Join(args, " "),
			Instead: "Use one of -f -s -d -e -n -z = != -eq -ne -lt -le -gt -ge, and join tests with && or ||."})
	}

	c.status = 0
	if holds == not {
		c.status = 1
	}
	return ended
}

// numberTests returns the orders for which a comparison of numbers holds, or "" if there is no such comparison.
func numberTests(operator string) string {
	return map[string]string{"-eq": "=", "-ne": "<>", "-lt": "<", "-le": "<=", "-gt": ">", "-ge": ">="}[operator]
}
