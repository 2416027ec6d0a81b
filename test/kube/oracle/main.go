// Oracle holds core/kube against the real thing: both get the same random conversation, step by step, and have to
// answer alike. With -record it writes what the real one answers, for the test in core/kube that needs no Kubernetes.
package main

import (
	"flag"
	"fmt"
	"os"
	"strings"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"

	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
	"github.com/etcdscope/etcdscope/test/kube/real"
)

func main() {
	ops := flag.Int("ops", 1000, "how many steps, in conversations of a thousand")
	seed := flag.Uint64("seed", 1, "of the first conversation")
	record := flag.String("record", "", "the file to write the real answers to")
	tries = flag.Int("tries", 60, "how often a conversation is played to make it shorter")
	flag.BoolVar(&verbose, "v", false, "print what the real one answers")
	flag.Parse()
	klog.SetLogger(logr.Discard())
	mismatches, done := 0, 0
	var b strings.Builder
	for ; done < *ops; *seed++ {
		steps := kubetest.Conversation(*seed, min(*ops-done, kubetest.Length))
		n, found := hold(steps, &b)
		if done += n; found != "" {
			mismatches++
			report(*seed, steps[:n], found)
		}
	}
	if *record != "" && mismatches == 0 {
		if err := kubetest.Record(*record, b.String()); err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
	}
	fmt.Printf("oracle-kube: %d operations, %d mismatches\n", done, mismatches)
	if mismatches > 0 {
		os.Exit(1)
	}
}

var (
	verbose bool
	tries   *int
)

// hold plays a conversation with both. It returns how far that went and, if they did not agree, the step at which.
func hold(ops []kubetest.Op, b *strings.Builder) (n int, found string) {
	theirs, err := real.Play()
	if err != nil {
		return 0, err.Error()
	}
	defer theirs.Close()
	ours := kubetest.Play(1)
	for i, o := range ops {
		a := ours.Play(o)
		z, err := theirs.Play(&a)
		if err != nil {
			return i + 1, "ours: " + a.String() + "real: " + z.String() + "  " + err.Error() + "\n"
		}
		if a.String() != z.String() {
			return i + 1, "ours: " + a.String() + "real: " + z.String()
		}
		if b.WriteString(z.String()); verbose {
			fmt.Print(z.String())
		}
	}
	return len(ops), ""
}

// report makes the conversation as short as it can be.
func report(seed uint64, ops []kubetest.Op, found string) {
	var none strings.Builder
	fmt.Printf("seed %d, step %d:\n%s", seed, len(ops), found)
	short := kubetest.Shrink(ops, func(ops []kubetest.Op) bool {
		n, again := hold(ops, &none)
		if again != "" {
			found = again
		}
		return n == len(ops) && again != ""
	}, *tries)
	fmt.Printf("the shortest conversation that fails:\n%s%s", kubetest.Transcript(short), found)
}
