package kubectl

import (
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/component-base/logs"
	"k8s.io/kubectl/pkg/cmd"
)

// TestListFlags writes every command of the real kubectl, with its own flags, to the file that FILE names.
func TestListFlags(t *testing.T) {
	file := os.Getenv("FILE")
	if file == "" {
		t.Fatal("FILE is not set: run make oracle-kubectl")
	}
	root := cmd.NewKubectlCommand(cmd.KubectlOptions{IOStreams: genericiooptions.NewTestIOStreamsDiscard()})
	logs.AddFlags(root.PersistentFlags())
	var list strings.Builder
	listFlags(&list, root)
	if err := os.WriteFile(file, []byte(list.String()), 0o600); err != nil {
		t.Fatal(err)
	}
}

func listFlags(list *strings.Builder, c *cobra.Command) {
	list.WriteString(c.CommandPath() + ":")
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Name != "version" { // the API server in this binary adds it
			list.WriteString(" " + strings.TrimSuffix(f.Name+"/"+f.Shorthand, "/"))
		}
	})
	list.WriteString("\n")
	for _, sub := range c.Commands() {
		listFlags(list, sub)
	}
}
