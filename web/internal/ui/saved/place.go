package saved

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// LessonPrefix starts the fragment of a link to a lesson.
const LessonPrefix = "#lesson/"

// ClusterPrefix starts the fragment of the page of a running cluster.
const ClusterPrefix = "#cluster="

// Place is where the simulator is on the site. The zero value is free play, on the home page.
type Place struct {
	Lesson string // the ID of the open lesson or drill
	Page   string // its path, such as "lessons/S1/"; "" for a lesson of the user's own
	Link   string // the fragment that holds such a lesson, if it came from a link
	Title  string
	State  string // "page=3" in a directed lesson, or the number of the step in any other; "" at the start
}

// Fragment returns what the address needs besides the page. Without onSite the path does not change, as in an embed.
func (p Place) Fragment(onSite bool) string {
	switch {
	case p.Lesson == "" || p.Link != "":
		return p.Link
	case !onSite || lessonOf(p.Page) != p.Lesson: // A merged lesson has its own progress on its replacement's page.
		return strings.TrimSuffix(LessonPrefix+p.Lesson+"/"+p.State, "/")
	case p.State == "":
		return ""
	}
	return "#" + p.State
}

func opensLesson(link string) bool {
	return strings.HasPrefix(link, LessonPrefix) || strings.HasPrefix(link, "#own=") ||
		strings.HasPrefix(link, walkthrough.Prefix)
}

// lessonOf returns the ID of the lesson or the drill that a page is for, or "".
func lessonOf(page string) string {
	section, id, _ := strings.Cut(strings.TrimSuffix(page, "/"), "/")
	if section != "lessons" && section != "drills" {
		return ""
	}
	return id
}

// LinkAt returns the fragment that opens on any page what a fragment means on the given one. It reverses Fragment.
func LinkAt(page, fragment string) string {
	id := lessonOf(page)
	kind, _, _ := strings.Cut(fragment, "=")
	if id == "" || kind == "#v" || kind == "#results" || opensLesson(fragment) {
		return fragment
	}
	return strings.TrimSuffix(LessonPrefix+id+"/"+strings.TrimPrefix(fragment, "#"), "/")
}
