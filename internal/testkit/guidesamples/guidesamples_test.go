package guidesamples

import (
	"go/parser"
	"go/token"
	"os"
	"slices"
	"testing"
	"testing/fstest"
)

func TestEverySampleOfTheGuideIsRun(t *testing.T) {
	repository := os.DirFS("../../..")
	english, err := Find(repository, "en")
	if err != nil || len(english) == 0 {
		t.Fatalf("found %d samples: %v", len(english), err)
	}
	for _, sample := range english {
		source, err := sample.Program(repository)
		if err == nil {
			_, err = parser.ParseFile(token.NewFileSet(), sample.Name, source, 0)
		}
		if err != nil {
			t.Error(err)
		}
	}

	translated, err := Find(repository, "vi")
	isSame := func(a, b Sample) bool { return a.Name == b.Name && a.Code == b.Code }
	if err != nil || !slices.EqualFunc(english, translated, isSame) {
		t.Errorf("only the English samples are run, and the Vietnamese ones differ from them: %v", err)
	}
}

func TestANewSampleNeedsADriver(t *testing.T) {
	const page = "```sh\ngo run .\n```\n\n```go\nfunc a() {}\n```\n\n- Or:\n  ~~~golang title=b\nfunc b() {}\n  ~~~\n"
	repository := fstest.MapFS{"guide/en/errors/new.md": {Data: []byte(page)}}
	samples, err := Find(repository, "en")
	if err != nil || len(samples) != 2 || samples[1].Name != "errors/new-2" || samples[1].Code != "func b() {}\n" {
		t.Fatalf("found %+v: %v", samples, err)
	}
	if _, err := samples[0].Program(repository); err == nil {
		t.Error("a sample without a driver is accepted")
	}
}
