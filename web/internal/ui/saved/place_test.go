package saved

import "testing"

func TestAnAddressOpensItsPlace(t *testing.T) {
	for _, c := range []struct {
		place          Place
		fragment, link string
	}{
		{Place{}, "", ""},
		{Place{Lesson: "O1", Page: "drills/O1/"}, "", "#lesson/O1"},
		{Place{Lesson: "S1", Page: "lessons/S1/", State: "page=3"}, "#page=3", "#lesson/S1/page=3"},
		{Place{Lesson: "S3", Page: "lessons/F1/"}, "#lesson/S3", "#lesson/S3"},
		{Place{Lesson: "own-1", State: "2"}, "#lesson/own-1/2", "#lesson/own-1/2"},
	} {
		fragment := c.place.Fragment(true)
		link, embedded := LinkAt(c.place.Page, fragment), c.place.Fragment(false)
		if fragment != c.fragment || link != c.link || embedded != c.link {
			t.Errorf("%+v is at %q, which opens %q; in an embed it is at %q", c.place, fragment, link, embedded)
		}
	}
	if got := LinkAt("lessons/S1/", "#v=1&seed=7"); got != "#v=1&seed=7" {
		t.Errorf("a run's link on a lesson's page opens %q", got)
	}
}
