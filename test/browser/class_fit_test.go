package browser

import (
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var shortLaptop = drive.Setting{Size: drive.Size{W: 1366, H: 650}}

func TestTheInvitationOpensOnItsCode(t *testing.T) {
	t.Parallel()
	server := newSchool(t)
	teacher := server.open(server.teacherLink, shortLaptop)
	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "Present on a projector")
	teacher.ClickText(".class button", "Code")
	teacher.See("dialog[open] .code", "")

	const inSight = `['h2', '.code', '.qr'].every(selector => {
		const dialog = document.querySelector('dialog[open]');
		const outer = dialog.getBoundingClientRect(), inner = dialog.querySelector(selector).getBoundingClientRect();
		return inner.top >= outer.top && inner.bottom <= outer.bottom;
	})`
	if !drive.Eval[bool](teacher.Page, inSight) {
		t.Error("the title, the code or the QR code is out of sight")
	}
}

func TestAQuestionAndTheConsoleLeaveRoomForThePicture(t *testing.T) {
	t.Parallel()
	teacher, _ := openClassWith(t, open(t, three, shortLaptop))
	teacher.enter("help")
	teacher.ClickText("#reply button", "Open the console")
	teacher.See("#lines", "help")
	teacher.asks("What does n1 return?", "The old value", "The new value")
	teacher.See(".class .options", "The old value")
	teacher.Settle()

	if height := drive.Eval[int](teacher.Page, "document.getElementById('stage').clientHeight"); height < 150 {
		t.Errorf("the picture is %d px high", height)
	}
	if !drive.Eval[bool](teacher.Page, "lines.scrollHeight - lines.scrollTop - lines.clientHeight < 2") {
		t.Error("the latest output is out of sight")
	}
}
