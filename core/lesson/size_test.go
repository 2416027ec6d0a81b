package lesson_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/lesson"
)

func TestALessonThatIsTooLongIsRefused(t *testing.T) {
	_, err := lesson.Parse("own-1", "track start\n"+strings.Repeat("\n", 1<<14))
	if err == nil || !strings.Contains(err.Error(), "too long") {
		t.Errorf("got %v", err)
	}
}
