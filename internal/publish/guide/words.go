package guide

import (
	"path"

	"github.com/etcdscope/etcdscope/internal/base/locale"
)

// language holds the words that the generator adds to the pages. They are not in the page's catalog, which every
// visitor of the simulator downloads.
type language struct {
	locale.Language
	Fonts []string // to preload, so that the text does not reflow

	GuideTitle, ChapterKicker, Minutes, RealCluster                     string
	Contents, Chapters, Reference, TryLessons, Pager, Previous, Next    string
	Embed, EditCopy, Copy, Copied                                       string
	Unreviewed, Original                                                string
	Confirm, Fix, Risks, LearnMore, ReadChapter, UseDiagnose            string
	Messages, Causes, CauseHeading, SeeAlso, NeedsSetup, SeeRecipe      string
	Step, Output, HowToPaste, Destructive, NoKubernetes, PossibleCauses string
	Rehearse, RehearseLabels                                            string
}

// languages are those that the guide has been translated into, which may be fewer than the site has.
var languages = []*language{english, vietnamese}

var english = &language{
	Language: locale.Find("en"),
	Fonts:    []string{"inter-latin.woff2", "jetbrains-mono-latin.woff2"},

	GuideTitle: "How etcd works", ChapterKicker: "Chapter %d · %d min", Minutes: "%d min",
	RealCluster: "On a real cluster",

	Contents: "Contents", Chapters: "Chapters", Reference: "Reference", TryLessons: "Practice in the simulator",
	Pager: "Previous and next chapter", Previous: "Previous", Next: "Next",

	Embed: "Embed", EditCopy: "Edit a copy", Copy: "Copy", Copied: "Copied",

	Confirm: "How to confirm it", Fix: "How to fix it", Risks: "Be careful.", LearnMore: "Learn more",
	ReadChapter: "Chapter %d, %s, explains the background.",
	UseDiagnose: "Paste your logs into [Diagnose](/diagnose/) to see which cause fits them, and to try the fix in the " +
		"simulator first. Nothing leaves your browser.",

	PossibleCauses: "Possible causes:",
	Messages:       "By message", Causes: "By cause", CauseHeading: "Cause: %s", SeeAlso: "To confirm and fix it, see:",
	NeedsSetup: "Run these on a member's host, after you have [set up etcdctl](%s).", SeeRecipe: "Recipe: **%s**. %s",

	Step: "Step %d", Output: "Expected output",
	HowToPaste: "Paste each block whole, and stop if it ends with an error that its step doesn't mention. The output " +
		"below is from our tests on etcd 3.7, without log lines and retries. Your names and numbers will differ.",
	Destructive: "This recipe discards data or members, so read it to the end first. It assumes kubeadm or systemd, " +
		"with the data in `/var/lib/etcd`. On k3s, RKE2, OpenShift or Talos, use the distribution's own procedure.",
	NoKubernetes: "Without Kubernetes, stop and start your applications in place of the control plane, and skip " +
		"anything about kubeadm, kubelets or Secrets.",
	Rehearse:       "To practice first, press **Rehearse**, which runs a step on simulated kubeadm nodes in your browser.",
	RehearseLabels: "Rehearse, Edit, Loading…",
}

var vietnamese = &language{
	Language: locale.Find("vi"),
	Fonts:    []string{"inter-latin.woff2", "inter-vietnamese.woff2", "jetbrains-mono-latin.woff2"},

	GuideTitle: "etcd hoạt động như thế nào", ChapterKicker: "Chương %d · %d phút", Minutes: "%d phút",
	RealCluster: "Trên cụm thật",

	Contents: "Mục lục", Chapters: "Các chương", Reference: "Tra cứu", TryLessons: "Thực hành trong trình mô phỏng",
	Pager: "Chương trước và chương sau", Previous: "Trước", Next: "Tiếp theo",

	Embed: "Nhúng", EditCopy: "Sửa bản sao", Copy: "Sao chép",
	Copied: "Đã sao chép",

	Unreviewed: "Bản dịch này do mô hình ngôn ngữ viết và chưa được người bản ngữ nào xem lại.",
	Original:   "Đọc bản gốc tiếng Anh.",

	Confirm: "Cách xác nhận", Fix: "Cách khắc phục", Risks: "Hãy cẩn thận.", LearnMore: "Tìm hiểu thêm",
	ReadChapter: "Chương %d, %s, giải thích kiến thức nền.",
	UseDiagnose: "Dán log của bạn vào [Chẩn đoán](/diagnose/) để xem nguyên nhân nào phù hợp, và thử cách khắc phục " +
		"trong trình mô phỏng trước. Không có dữ liệu nào rời khỏi trình duyệt của bạn.",

	PossibleCauses: "Nguyên nhân có thể:",
	Messages:       "Theo thông báo", Causes: "Theo nguyên nhân",
	CauseHeading: "Nguyên nhân: %s", SeeAlso: "Để xác nhận và khắc phục, hãy xem:",
	NeedsSetup: "Chạy các lệnh này trên máy của một thành viên, sau khi đã [thiết lập etcdctl](%s).",
	SeeRecipe:  "Quy trình: **%s**. %s",

	Step: "Bước %d", Output: "Kết quả mong đợi",
	HowToPaste: "Hãy dán nguyên cả khối, và dừng lại nếu nó kết thúc bằng một lỗi mà bước đó không nhắc tới. Kết quả " +
		"bên dưới lấy từ bộ kiểm thử trên etcd 3.7, đã bỏ các dòng log và các lần thử lại. Tên và số của bạn sẽ khác.",
	Destructive: "Quy trình này loại bỏ dữ liệu hoặc thành viên, nên hãy đọc hết trước khi làm. Nó giả định bạn dùng " +
		"kubeadm hoặc systemd, với dữ liệu ở `/var/lib/etcd`. Trên k3s, RKE2, OpenShift hoặc Talos, hãy dùng quy trình " +
		"riêng của bản phân phối.",
	NoKubernetes: "Nếu không dùng Kubernetes, hãy dừng và khởi động ứng dụng của bạn thay cho control plane, và " +
		"bỏ qua những gì nói về kubeadm, kubelet hay Secret.",
	Rehearse: "Để tập trước, hãy bấm **Diễn tập**. Nút này chạy một bước trên các node kubeadm mô phỏng trong trình " +
		"duyệt của bạn.",
	RehearseLabels: "Diễn tập, Sửa, Đang tải…",
}

// dir is where the language's pages are on the site.
func (l *language) dir() string {
	if l.Code == "en" {
		return Dir
	}
	return path.Join(Dir, l.Code)
}
