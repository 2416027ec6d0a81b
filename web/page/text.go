package page

// The sentences that the page says by itself. All others come with the Frame.
const (
	emptyFlight  = "Nothing is on its way. Press play, or step with the . key, and messages will be listed here."
	emptyWhy     = "Select a member, a message, an entry of the log or an event, and this card says why it is as it is."
	emptyEvents  = "Nothing of this kind has happened lately."
	emptyLog     = "No entry yet: the first leader writes one when its term begins."
	emptyKeys    = "The store is empty. Write a key: ✎ Write, or type put /pods/a hello."
	emptyWatches = "Nobody watches. ◉ Watch, or type watch /pods/ --prefix."
	serversWatch = "Here are the watches of clients that talk to etcd itself. An API server watches etcd too, once " +
		"for each resource, for all its clients: see "
	aboutServers = "No Kubernetes API server runs. One keeps its objects in etcd, watches them there once, and sends " +
		"all its clients each change."
	emptyLeases  = "There is no lease. Grant one, or type lease grant 30."
	emptyHistory = "No client has asked for anything yet. ✎ Write, or switch a steady load on."
	emptyMetrics = "Nothing has been measured yet: the members are looked at four times a second of simulated time."
	emptyChecks  = "Nothing has been checked yet: the rules are watched from the first event on."
	emptyDiagram = "No messages yet. Press Play: what machines send each other becomes lines between them."
	emptyTape    = "Nothing was done to this run yet. Whatever you do is written here and travels in the link."

	undecided    = "This run does not decide the question: it has missed a pause, or not exactly one answer came true."
	aboutLessons = "Each asks what will happen. You answer, then find out with a cluster. Leave one whenever you like: " +
		"what you did is kept in this browser."
	goalReached = "The goal is reached."

	emptyRuns = "There is none yet. A run is kept as soon as you do something to the cluster."

	keptWhere = "Runs stay in this browser, on this device. To have one elsewhere, share it. " +
		"One that was saved as a file opens here, or where you drop it on the page."
	keptAtRisk = "This browser may delete saved runs when it is short of space, and Safari does so after a week " +
		"without a visit. To be sure of keeping a run, share it or save it as a file."
	keptOtherModel = "Saved with another model version, so it may replay differently."
	keptNot        = "This browser keeps no runs: its storage is full, or closed to this page (as in a private window). " +
		"Delete some under My runs, or share the run to keep its link."
	whatThisIs = "etcd keeps a few important keys on several machines that must agree. This page runs such a cluster " +
		"inside your browser: stop it at any instant, break it, ask it why. Nothing here is real, so nothing can be harmed."
	whatIsModelled = "The members behave as those of etcd 3.6: their votes, logs, disks, revisions, watches, leases and " +
		"limits are held against the real programs. Machines, networks and disks are simulated, with times that you can " +
		"choose. Left out: encryption, users and roles."

	labelMore = "Disk, clock, membership …"
	noteAdd   = "A learner receives the log but has no vote; its menu promotes it."

	labelSwitches = "Modified etcd: switch rules off …"
	noteSwitches  = "A run without one of these is modified etcd: it shows what the rule is for. The checks say what " +
		"breaks."

	hintCrash  = "Choose the member to crash or restart."
	hintPause  = "Choose the member to freeze or let go on."
	hintStroke = "Draw a line across the picture, or check who is on the other side."

	paceStopped = "each message takes 0.8 s: you can click it on its way"

	noteOpening = "Until then the picture shows the way there, not yet the moment of the link."
	aboutMarks  = "A mark is a labelled moment on the timeline: an election, a fault, or what you did"

	replayExact = "this link replays exactly"

	linkHolds = "The link holds the whole run: its settings and everything that was done to it. Whoever opens it sees " +
		"the same, event for event. Nothing is stored on a server."
	linkBranch = " Of several branches it holds the one that is shown."
	linkLong   = "Some chats and mail programs cut a link as long as this one; a file is not cut. "

	linkTooLong = "This run is too long for a link: many programs would cut it. Save it as a file: whoever drops the " +
		"file on this page, or opens it under My runs, sees the same. As a link it would have "
	linkNotDrawn = "This link is too long for a QR code that a camera can read. Copy the link, or save the run as a file."

	fileEmpty = " holds no run. A file that Share has saved has a link in it, with #v= somewhere."
	fileLarge = " is too large for a run. A file that Share has saved has one megabyte at most."
	fileLost  = " could not be read. Is it a folder, or has it been moved?"

	lettersOn = "Single-letter keys"
)
