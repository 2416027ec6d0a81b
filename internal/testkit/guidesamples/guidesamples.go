// Package guidesamples turns the guide's Go samples into programs, so that tests run the text that readers copy.
//
// A sample is a few functions. Its driver, a file in test/oracle/live/testdata/guide, has the imports and a main
// function that calls them. It does not compile without the sample, so its name ends in .go.in. The tests that run the
// programs are in test/oracle/live/guide_test.go.
package guidesamples

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

// Sample is a block of Go in the guide.
type Sample struct {
	Page string // such as guide/en/10-service-discovery.md
	Name string // such as 10-service-discovery-1, for the first one on that page in any language
	Code string
}

var goFence = regexp.MustCompile("(?ims)^[ >]*(?:```+|~~~+) *go(?:lang)?\\b.*?\n(.*?)^[ >]*(?:```|~~~)")

// Find returns the samples of the guide in one language.
func Find(repository fs.FS, language string) (samples []Sample, err error) {
	root := path.Join("guide", language)
	err = fs.WalkDir(repository, root, func(page string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(page) != ".md" {
			return err
		}
		text, err := fs.ReadFile(repository, page)
		stem := strings.TrimSuffix(strings.TrimPrefix(page, root+"/"), ".md")
		for i, match := range goFence.FindAllSubmatch(text, -1) {
			samples = append(samples, Sample{page, fmt.Sprint(stem, "-", i+1), string(match[1])})
		}
		return err
	})
	return samples, err
}

// Program returns the source of a main package that runs the sample.
func (s Sample) Program(repository fs.FS) (string, error) {
	driver, err := fs.ReadFile(repository, "test/oracle/live/testdata/guide/"+s.Name+".go.in")
	if err != nil {
		return "", fmt.Errorf("no test runs this sample of %s, because it has no driver: %w", s.Page, err)
	}
	return string(driver) + "\n" + s.Code, nil
}
