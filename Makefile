# `make` lists the everyday targets, and `make help-all` the rest. A target's help is the text after "##" on its line,
# and "##@" starts a section.
# A target that needs a missing tool says how to install it.

# The flags are not in .SHELLFLAGS, which macOS's make 3.81 ignores.
SHELL := bash -euo pipefail
.DEFAULT_GOAL := help
# Targets share build/, and the Go tools already use every CPU. .ci/beside.sh runs the ones that overlap well.
.NOTPARALLEL:

GO ?= go
JS := GOOS=js GOARCH=wasm
NODE_EXEC = $(CURDIR)/.ci/node-exec

# Randomized tests start from SEED, and some read it from the environment. Only `make nightly` varies it.
ifneq ($(filter nightly,$(MAKECMDGOALS)),)
ifeq ($(SEED),)
override SEED := $(shell echo $$((RANDOM * 32768 + RANDOM + 1)))
endif
endif
SEED ?= 1
export SEED

RUNS ?= 100
STEPS ?= 200000
OPS ?= 5000
MEMBERS ?= 1
# One in so many batches of etcdctl lines has authentication on.
AUTH_EVERY ?= 2
ETCD ?= 3.6 3.7
FUZZTIME ?= 20s
# The time limit for one package's tests. It is only there to catch hangs: Go's default is too short on a busy machine.
TIMEOUT ?= 60m
ROUNDS ?= 20
LOOPS ?= 4
MUTANTS ?= 200
# The percentage of random mutants that must be caught.
LEAST_CAUGHT ?= 0

EVERYDAY = run test lint test-browser test-full stages tidy messages lessons transcripts pictures dist release clean \
	help-all

.PHONY: help
help:
	@for target in $(EVERYDAY); do \
		awk -F ':.*## ' -v target=$$target '$$1 == target {printf "  %-13s %s\n", $$1, $$2}' $(MAKEFILE_LIST); \
	done

.PHONY: help-all
help-all: ## list every target: single stages, differential tests, benchmarks and deployment
	@awk -F ':.*## ' '/^##@ /{printf "\n%s\n", substr($$0, 5)} \
		/^[a-z-]+:.*## /{printf "  %-17s %s\n", $$1, $$2}' $(filter .ci/%,$(MAKEFILE_LIST)) Makefile

include .ci/build.mk .ci/tiers.mk .ci/bench.mk

##@ Single checks

.PHONY: lint
lint: node ## run the linters (ONLY="go js types browsers workflows older"; TIER=full)
	@.ci/lint.sh $(ONLY)

.PHONY: race
race: ## run the native tests with the race detector (needs a C compiler)
	$(GO) test -race -timeout $(TIMEOUT) ./cmd/... ./web/... ./internal/... ./core/sim ./core/script ./core/check

.PHONY: cover
cover: ## print the statement coverage of each package
	$(GO) test -timeout $(TIMEOUT) -cover ./core/... ./web/... ./internal/... | \
		awk '/coverage:/{print $$2, $$5}' | column -t

.PHONY: fmt-check
fmt-check:
	@unformatted=$$(gofmt -l $$(git ls-files '*.go')); \
	if [ -n "$$unformatted" ]; then echo "Run make tidy to format these files:"; echo "$$unformatted"; exit 1; fi

.PHONY: vet
vet:
	$(GO) vet -tags node,full ./...
	$(JS) $(GO) vet ./wasm $(addprefix ./,$(sort $(dir $(wildcard */*/*_js.go))))
	cd test/browser && $(GO) vet -tags axe,install,measure,monkey,recipes ./...

# These tests replay runs and compare them, which is slow in Node. They run natively, and the golden hashes show that
# WebAssembly gives the same results.
NATIVE = TestDeterminism|TestChaos|TestFollowersCost|TestRecipesUnderFaults|Clone|Seek|StepBack|Undo|Replayed|Thinning

.PHONY: unit-node
unit-node: node ## run the simulator's tests as WebAssembly in Node
	$(JS) $(GO) test -timeout $(TIMEOUT) -exec "'$(NODE_EXEC)'" -skip '$(NATIVE)' ./core/...

.PHONY: determinism
determinism: golden-node ## check that runs give the same hashes natively and in Node
	TIER=full $(GO) test -timeout $(TIMEOUT) -count=1 -run 'TestGolden|TestDeterminism' ./core/world

.PHONY: golden-node
golden-node: node
	$(JS) $(GO) test -timeout $(TIMEOUT) -count=1 -exec "'$(NODE_EXEC)'" -run TestGolden ./core/world

##@ Randomized and differential tests

.PHONY: swarm
swarm: ## run simulations with random faults and check every safety rule (RUNS=100 SEED=1)
	$(GO) run ./cmd/etcdscope swarm -runs $(RUNS) -seed $(SEED)

# $(call each-etcd,COMMAND,ARGUMENTS) runs a go command in test/oracle once for each version in ETCD.
ETCD_FLAGS_3.7 = -modfile=etcd37.mod -tags=etcd37
each-etcd = cd test/oracle $(foreach v,$(ETCD),&& echo 'etcd $(v):' && $(GO) $(1) $(ETCD_FLAGS_$(v)) $(2))

# Starts a recipe line that ends by printing how often its tests have retried real etcd; see internal/testkit/retry.
COUNT_RETRIES = export RETRY_COUNTS=$$(mktemp); trap 'cat "$$RETRY_COUNTS"; rm "$$RETRY_COUNTS"' EXIT;

# The tests that depend on the version. The others run once, and `make nightly` runs all of them on both.
JUDGES_3.6 = ./...
JUDGES_3.7 = ./ctl ./gateway ./live ./lockstep ./messages ./metrics ./server ./snapshot ./transcripts

.PHONY: judges
judges: ## compare our Raft, store, watches, leases, metrics, etcdctl and server with etcd's (ETCD="3.6 3.7")
	cd test/oracle && $(GO) vet ./...
	$(COUNT_RETRIES) cd test/oracle \
		$(foreach v,$(ETCD),&& $(GO) test $(ETCD_FLAGS_$(v)) -timeout $(TIMEOUT) $(JUDGES_$(v)))

.PHONY: runbook
runbook: ## follow the emergency recipes on real etcd 3.6 and 3.7 (ALL=1 runs every command; ONLY=Restore some)
	@test/oracle/runbook/tools.sh $(if $(ALL),all)
	cd test/oracle && $(GO) test -tags runbook -count=1 -timeout $(TIMEOUT) -run '$(ONLY)' -skip 'TestFaults|TestSites' \
		./runbook $(if $(ALL),-args -all)

.PHONY: faults
faults: ## check etcd and `etcdscope cluster` against the recorded faults (ONLY=3.7/leader; RECORD=12 records anew)
	@test/oracle/runbook/tools.sh all
	$(COUNT_RETRIES) cd test/oracle && \
		$(GO) test -tags runbook -count=1 -timeout $(TIMEOUT) -parallel 10 -run 'TestFaults/$(ONLY)' \
		./runbook $(if $(RECORD),-skip OverSockets -args -record $(RECORD))

.PHONY: sites
sites: ## compare the simulator with etcd in several data centers (ONLY=3.7/latency; RECORD=1 saves test data)
	@test/oracle/runbook/tools.sh
	$(COUNT_RETRIES) cd test/oracle && \
		$(GO) test -tags runbook -count=1 -timeout $(TIMEOUT) -run 'TestSites/$(subst +,\+,$(ONLY))' \
		./runbook $(if $(RECORD),-args -record 1)

.PHONY: programs
programs: ## run kube-apiserver, Patroni, buggy clients and the guide's Go samples (ONLY=Patroni selects some)
	@test/oracle/runbook/tools.sh programs
	cd test/oracle && $(GO) test -tags programs -count=1 -parallel 6 -timeout $(TIMEOUT) \
		-run '$(or $(ONLY),Chaos|Example|Guide|Kubernetes|Patroni)' ./live

.PHONY: judges-stress
judges-stress: ## repeat the tests that start real etcd servers, under CPU load (ROUNDS=20 LOOPS=4)
	.ci/judges-stress.sh $(ROUNDS) $(LOOPS)

.PHONY: oracle-kubectl
oracle-kubectl: ## record the real kubectl's requests and output as test data (ONLY=get; takes minutes)
	@mkdir -p build
	cd test/kubectl && $(GO) test -vet=off -c -o ../../build/kubectl.test .
	@for file in core/kubectl/testdata/$(or $(ONLY),*).txt; do \
		(cd test/kubectl && FILE="$(CURDIR)/$$file" "$(CURDIR)/build/kubectl.test" -test.run TestRecord -test.v 2>&1 | \
			grep -E 'oracle-kubectl|_test.go:|FAIL|panic'); done
	cd test/kubectl && FILE="$(CURDIR)/core/kubectl/testdata/flags.list" ../../build/kubectl.test -test.run TestListFlags
	git --no-pager diff --stat -- core/kubectl/testdata

.PHONY: ctl-lines
ctl-lines: ## compare our etcdctl with the real one on random command lines (OPS=5000 SEED=1 AUTH_EVERY=2)
	$(call each-etcd,test,-count=1 -timeout 0 -v -run 'TestLines(OverSockets)?$$' ./ctl -lines $(OPS) \
		-lines-seed $(SEED) -lines-auth $(AUTH_EVERY))

.PHONY: lockstep
lockstep: ## give our Raft and etcd's the same inputs and compare after each (STEPS=200000 SEED=1)
	$(call each-etcd,run,. -steps $(STEPS) -seed $(SEED))

.PHONY: oracle-reflector
oracle-reflector: ## compare our reflector, work queue and leader election with client-go's (OPS=5000 SEED=1)
	cd test/kube && $(GO) test -count=1 -timeout 0 -v ./programs -args -seeds $$(($(OPS) / 50)) -seed $(SEED)
	cd test/kube && $(GO) test -count=1 -timeout 0 -v ./reflector -args -ops $(OPS) -seed $(SEED)

.PHONY: record-reflector
record-reflector: ## record client-go's behavior in core/reflector's scenarios as test data
	cd test/kube && $(GO) test -count=1 -run TestScenarios ./reflector -args -record
	git --no-pager diff -- core/reflector/testdata

.PHONY: dbsize
dbsize: ## compare our database sizes with etcd's, for values from 10 B to 1 MiB (takes minutes)
	cd test/oracle && $(GO) test ./store -count=1 -v -run 'TestFileSize|TestRefusedUnderQuota' -args -all

.PHONY: oracle-kube
oracle-kube: ## compare our API server with Kubernetes' storage (OPS=5000 SEED=1; RECORD=1 saves test data)
	cd test/kube && $(GO) run ./oracle -ops $(OPS) -seed $(SEED) $(if $(RECORD),-record ../../core/kube/testdata/real.gz)

.PHONY: oracle-storage
oracle-storage: ## run Kubernetes' watch cache tests against our API server
	cd test/kube && $(GO) test -count=1 ./suite

.PHONY: oracle
oracle: ## compare our members with real etcd servers on random requests (OPS=5000 SEED=1 MEMBERS=1)
	$(call each-etcd,run,./server/oracle -ops $(OPS) -seed $(SEED) -members $(MEMBERS))

.PHONY: oracle-auth
oracle-auth: ## the same with users, roles and tokens (OPS=5000 SEED=1 MEMBERS=1)
	$(call each-etcd,run,./server/oracle -auth -ops $(OPS) -seed $(SEED) -members $(MEMBERS))

.PHONY: robustness
robustness: ## check runs with faults using etcd's robustness validators (RUNS=100 SEED=1)
	@mkdir -p build
	cd test/robustness && $(GO) vet . && $(GO) test -c -o ../../build/robustness.test . && \
	../../build/robustness.test -test.timeout 0 -runs $(RUNS) -seed $(SEED)

.PHONY: fuzz
fuzz: ## run every fuzz test (FUZZTIME=20s each)
	@for dir in $$(git grep -l '^func Fuzz' -- '*_test.go' | xargs -r -n1 dirname | sort -u); do \
		for name in $$(sed -n 's/^func \(Fuzz[A-Za-z0-9_]*\).*/\1/p' $$dir/*_test.go); do \
			echo "$$dir $$name"; \
			(cd $$dir && $(GO) test -run '^$$' -fuzz "^$$name\$$" -fuzztime $(FUZZTIME) .); \
		done; \
	done

##@ Browser tests and other checks

BROWSER_TEST = mkdir -p build && cd test/browser && \
	$(GO) test -timeout $(TIMEOUT) -count=1 -artifacts -outputdir '$(CURDIR)/build'

.PHONY: test-browser
test-browser: chromium ## run all browser tests in Chromium (ONLY=Lesson selects some)
	$(BROWSER_TEST) -run '$(ONLY)' ./...

# .ci/run takes the tests that this pattern matches, and `make test-full` takes the rest.
MAIN_BROWSER_TESTS = Compat.* Serve.* AClass ARunSurvivesReloadAndBack CrashAndRestart EmbedsAnswerTheDocument \
	FirstMinute KeyboardAlone KubectlByKeyboard Lesson LinkReplaysExactly Phone SplitByLine StepForwardAndBack \
	DirectedLessonByMouse NoLeakInALesson VisitorDoesTheTasks WriteByFormAndFollowIt ALessonIsAnsweredBeforeTheEngine \
	StoryStaysOnScreen WhatIfInALecture EditorWritesWhatTheAuthorDoes RunnablePageByMouse RunnablePageIsAGoodGuest \
	TheThreeExperiments AllControlsOpenTheSameRunAndAreRemembered AFrameHoldsExercises
MAIN_BROWSER_PATTERN = ^Test($(shell echo '$(MAIN_BROWSER_TESTS)' | tr ' ' '|'))$$

.PHONY: test-browser-main
test-browser-main: chromium
	$(BROWSER_TEST) -run '$(MAIN_BROWSER_PATTERN)' ./...

.PHONY: test-browser-rest
test-browser-rest: chromium
	$(BROWSER_TEST) -skip '$(MAIN_BROWSER_PATTERN)' ./...

.PHONY: browser-stress
browser-stress: chromium ## repeat the browser tests with random stalls (ROUNDS=20; ONLY=Lesson selects some)
	export STALLS=1; $(BROWSER_TEST) -timeout 0 -count=$(ROUNDS) -parallel 5 -run '$(ONLY)' .

.PHONY: test-firefox
test-firefox: ## run the browser tests in Firefox (ONLY=Lesson selects some)
	@test/browser/browser.sh firefox >/dev/null
	export BROWSER=firefox; $(BROWSER_TEST) -run '$(ONLY)' ./...

# `make test-full` also runs these main paths in WebKit and Firefox.
CROSS_BROWSER_TESTS = StoryStaysOnScreen Presenting RaftMessagesCanBeHeld AnExamQuestion \
	FirstMinute ThemesResolve FiguresStartTogether FiguresAreUsed FiguresSayWhy \
	GuideFiguresComeAlive DirectedLessonByMouse AClass\b TheInvitation Diagnose\b Snapshot\b \
	TheThreeExperiments ExperimentsPlayBefore AllControlsOpen TheFirstScreenByHand \
	ALessonIsAnswered ARunSurvivesReloadAndBack EditorWrites EditorScript ViOpens ATutorialStarts \
	SharingWarns TheEditorWarns RunnablePage ThePageFollows ThePageRefuses ARecordingOpens TheSimulatorLinkReturns \
	AFrameHolds
WEBKIT_TESTS ?= ^Test($(shell echo '$(CROSS_BROWSER_TESTS)' | tr ' ' '|'))

.PHONY: test-webkit
test-webkit: ## run the main browser paths in WebKit (ONLY=Lesson selects others)
	@test/browser/browser.sh webkit >/dev/null
	export BROWSER=webkit; $(BROWSER_TEST) -run '$(or $(ONLY),$(WEBKIT_TESTS))' ./...

INPUTS ?= 10000

.PHONY: monkey
monkey: chromium ## send random clicks, touches, keys and commands to the page (INPUTS=10000 SEED=1)
	$(BROWSER_TEST) -tags monkey -timeout 0 -v -run TestMonkey . -inputs $(INPUTS) -inputs-seed $(SEED)

WALKS ?= 6

.PHONY: walks
walks: chromium ## take random walks over the site, with Back, Forward, reloads and new tabs (WALKS=6 SEED=1)
	$(BROWSER_TEST) -run TestRandomWalks . -walks $(WALKS) -walk-steps 45

AXE = axe-core@4.14.2

.PHONY: axe
axe: chromium ## check the accessibility of the page and the guide with axe-core (ONLY=Guide selects some)
	@mkdir -p build/axe
	cd build/axe && tar -xzf "$$(npm pack --silent $(AXE))"
	cd test/browser && AXE='$(CURDIR)/build/axe/package/axe.min.js' \
		$(GO) test -tags axe -timeout $(TIMEOUT) -count=1 -run 'Axe.*$(ONLY)' .

.PHONY: recipes
recipes: chromium node ## build and open each recipe in docs/embedding.md (needs npm and micromamba)
	test/recipes/build.sh
	cd test/browser && RECIPES='$(CURDIR)/build/recipes' \
		$(GO) test -tags recipes -timeout $(TIMEOUT) -count=1 -run Recipe .

.PHONY: exports
exports: node ## check exported runs with the real Mermaid and EDN parsers
	@mkdir -p build
	$(GO) build -o build/etcdscope ./cmd/etcdscope
	cd test/exports && npm ci --no-fund --no-audit && \
		node read.js ../../build/etcdscope ../scripts/*.etcd

.PHONY: promql
promql: ## check the guide's queries with Prometheus' parser
	cd test/promql && $(GO) test -vet=all -timeout $(TIMEOUT) -count=1 .

.PHONY: lighthouse
lighthouse: chromium dist ## require Lighthouse scores of 95 or more (PAGES=guide/index.html selects some)
	@mkdir -p build
	CHROME_PATH="$$(test/browser/browser.sh chromium)" node .ci/lighthouse.js dist $(PAGES)

.PHONY: test-install
test-install: chromium node ## install the program and the npm package outside the checkout, and use them
	cd test/browser && $(GO) test -tags install -timeout $(TIMEOUT) -count=1 -run '^TestInstall' .

.PHONY: test-edge
test-edge: node edge ## run the server tests against the worker, in Cloudflare's runtime
	cd test/edge && npm ci --no-fund --no-audit && $(GO) test -timeout $(TIMEOUT) -count=1 ./...

.PHONY: size
size: ## fail if the browser binary has outgrown its recorded size, with each tested Go version
	TIER=full $(GO) test -tags node -timeout $(TIMEOUT) -count=1 -v -run TestSize ./test/compat/shipped

.PHONY: ablation
ablation: ## disable each protocol rule in turn, and check that the expected failure follows
	$(GO) run ./test/ablation

.PHONY: mutants
mutants: ## plant bugs one at a time, and report which test catches each (ONLY=vote-twice)
	TIER=full GOGC=400 $(GO) run ./test/mutants $(ONLY)

.PHONY: random-mutants
random-mutants: ## measure how many random bugs `make test` catches (MUTANTS=200 SEED=1; takes about an hour)
	TIER= GOGC=400 $(GO) run ./test/mutants/random -n $(MUTANTS) -seed $(SEED) -least $(LEAST_CAUGHT)

##@ Maintain

.PHONY: screenshot
screenshot: chromium ## retake the README's screenshots and its animation (needs ImageMagick and Gifsicle)
	rm -rf build/frames && mkdir -p build/frames
	cd test/browser && $(GO) run ./screenshot -frames ../../build/frames
	mogrify -crop 1280x540+0+52 +repage +dither -format gif build/frames/*.png
	gifsicle -O3 --colors 256 --loopcount --delay 10 build/frames/*.gif -o docs/experiment.gif
	cd test/browser && $(GO) run ./screenshot -all ../../docs -only screenshot

.PHONY: pictures
pictures: chromium ## save a screenshot of each state of the page in build/ui/ (ONLY=kube selects some)
	cd test/browser && $(GO) run ./screenshot -all ../../build/ui -only '$(ONLY)'

.PHONY: messages
messages: ## extract the page's messages into static/*.po, and list the untranslated ones
	@$(GO) run ./internal/publish/catalog/update

.PHONY: lessons
lessons: ## check every lesson, and regenerate the lesson index and the coverage table
	@TIER=full $(GO) test -count=1 ./internal/headless/lessons -run TestLessons -args -rewrite
	@$(GO) run ./cmd/etcdscope lesson check lessons/*.txt
	@$(GO) test -count=1 ./internal/publish/thumbnail -args -rewrite

.PHONY: codemirror
codemirror: node ## bundle the Script tab's editor again, after a change to its versions or imports
	.ci/codemirror.sh

.PHONY: size-record
size-record: ## record the browser binary's size; say in the commit message why the size changed
	TIER=full $(GO) test -tags node -timeout $(TIMEOUT) -count=1 -v -run TestSize ./test/compat/shipped -args -rewrite

.PHONY: transcripts
transcripts: ## regenerate transcripts and golden files, and show the diff to review
	@for dir in $$(git grep -lE 'cockroachdb/datadriven|runner/document|testkit/golden' -- \
			{core,internal,web}/'*_test.go' | xargs -r -n1 dirname | sort -u); do \
		rm -rf $$dir/testdata/golden; \
		$(GO) test -count=1 ./$$dir -args -rewrite; \
	done
	git --no-pager diff --stat -- '*testdata*'
	git --no-pager diff -- '*testdata*'

.PHONY: tidy
tidy: ## format the code, tidy the modules and run the source checks
	gofmt -w $$(git ls-files '*.go')
	$(GO) mod tidy
	@for mod in $$(git ls-files 'test/*/go.mod' ':!test/kubectl'); do (cd $$(dirname $$mod) && $(GO) mod tidy); done
	cd test/oracle && $(GO) mod tidy -modfile=etcd37.mod
	cd test/released && $(GO) mod tidy -modfile=etcd37.mod
	$(GO) test ./internal/... ./test/tidy

.PHONY: clean
clean: ## remove build/ and dist/
	rm -rf build dist

# Tools that other targets need.

# Building and serving the site need no Node.
.PHONY: node
node:
	@.ci/need-node.sh 26

.PHONY: chromium
chromium:
	@test/browser/browser.sh chromium >/dev/null
