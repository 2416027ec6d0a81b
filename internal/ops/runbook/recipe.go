package runbook

import "github.com/etcdscope/etcdscope/internal/msg"

// Recipe is a procedure for a real cluster. Its texts are marked for translation, and have code in backticks.
type Recipe struct {
	ID    string // the name of its page in the guide
	Title string
	When  string // what it is for, and what it needs
	Steps []Step

	// Undo takes the recipe back, or is nil. It is never shown as a step, because people paste all of those.
	Undo *Step

	// Destructive is set if the recipe can lose current data or members. Discarding history does not count.
	Destructive bool

	kubernetesOnly bool
	plainWhen      string // replaces When without Kubernetes
}

// Step is an instruction, and the block to run, if there is one.
type Step struct {
	Say   string
	Block string
	Host  string // where the block runs, such as "On every member's host"; a distribution's step may leave it to Say

	See *Recipe // another recipe that Say refers to, or nil

	kubernetesOnly bool
	plainSay       string // replaces Say without Kubernetes
}

// URL returns the recipe's page, relative to the guide. For a distribution's recipe, that is the usual one's page.
func (r *Recipe) URL() string { return "recipes/" + r.ID + ".html" }

// Page is the list of recipes, relative to the guide. Setup is the anchor of its section on setting up etcdctl.
const Page, Setup = "recipes.html", "setup"

// SetupFirst is the text of a link to that section.
var SetupFirst = msg.Mark("Set up etcdctl first.")

// UndoTitle is the heading of a recipe's Undo.
var UndoTitle = msg.Mark("Only if you need to undo this recipe")

// Untested introduces the links to the documentation that a block follows.
var Untested = msg.Mark("Not run by our tests, but written from the documentation of:")

// Recipes is all recipes, in the guide's order.
var Recipes = []*Recipe{&Backup, &Defragment, &Compact, &NoSpace, &Replace, &Corrupt, &Survivor, &Restore,
	&RecoverObject, &AddMember, &ChangeAddress, &Upgrade, &RenewCertificates, &EncryptSecrets, &EnableAuthentication}

// The values of Step.Host.
var (
	anyHost        = msg.Mark("On any member's host")
	oneHost        = msg.Mark("On one host only")
	sameHost       = msg.Mark("On the same host")
	everyHost      = msg.Mark("On every member's host")
	healthyHost    = msg.Mark("On a healthy member's host")
	brokenHost     = msg.Mark("On the broken member's host")
	survivorHost   = msg.Mark("On the survivor's host")
	newHost        = msg.Mark("On the new host")
	movingHost     = msg.Mark("On the host that moves")
	upgradedHost   = msg.Mark("On the host that you are upgrading")
	backupHost     = msg.Mark("On the machine that has the backup")
	kubectlHost    = msg.Mark("Wherever you run kubectl")
	oneNode        = msg.Mark("On one control plane node")
	everyNode      = msg.Mark("On every control plane node")
	eachNodeInTurn = msg.Mark("On each control plane node in turn")
)
