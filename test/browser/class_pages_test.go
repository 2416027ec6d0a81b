package browser

import (
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestAClassContinuesAcrossPages(t *testing.T) {
	t.Parallel()
	teacher, address := openClass(t)
	student := teacher.joins(address, drive.Setting{})

	teacher.navigate("lessons/")
	teacher.Click("main a[href$='F1/']")
	student.See("#scene", "n4")

	student.navigate("lessons/")
	student.Click(".site-class a")
	student.See(".class p", "Following the teacher")

	teacher.travel(-2)
	student.Wait("the teacher's run from before", "document.querySelectorAll('.hit-m').length === 3")
	teacher.travel(2)
	student.See("#scene", "n4")

	teacher.navigate("")
	student.Wait("the teacher's own run", "document.querySelectorAll('.hit-m').length === 3")

	student.navigate("lessons/")
	student.Click("main a[href$='S4/']")
	student.See("#app[data-taking=S4] .class p", "Exploring on your own")
}
