# The three tiers of tests, which CONTRIBUTING.md describes, and the nightly run. The Makefile includes this file.

STAGES = full-unit full-lint full-chromium full-browsers full-explore full-etcd full-runbook full-faults full-kube \
	full-install full-recipes full-mutants
NIGHTLY_STAGES = nightly-race nightly-wasm nightly-fuzz nightly-swarm nightly-etcd nightly-kube nightly-browsers \
	nightly-stress nightly-mutants
.PHONY: test ci ci-native test-full nightly stages nightly-stages $(STAGES) $(NIGHTLY_STAGES)

SUBMAKE = $(MAKE) --no-print-directory
# Tests make much garbage and keep little, so they too are faster with fewer collections.
GO_TEST = GOGC=400 $(GO) test -timeout $(TIMEOUT)

# From an empty cache, most of a test run is compilation. These flags make it cheaper, and the targets that CI runs
# together all use them, so that they share Go's cache. They do not affect the browser binary, which has its own.
#   - The compiler spends a third of its time collecting garbage unless it may use more memory.
#   - Inlining costs another third, and pays for itself only in the packages where tests spend their time.
#   - Test binaries are linked without debug information anyway, and `make vet` runs go vet.
INLINED = runtime internal/... bytes cmp compress/... fmt image/... maps math math/bits slices strconv strings \
	sync/... unicode/utf8 $(addprefix github.com/etcdscope/etcdscope/,$(OUR_INLINED))
OUR_INLINED = core/... web/view web/scene web/raster web/internal/narrate/... web/internal/draw/picture/... \
	web/internal/playback/readings
test ci lint mutants random-mutants $(STAGES): export GOFLAGS += -vet=off '-toolexec=env GOGC=off GOMEMLIMIT=2GiB' \
	'-gcflags=all=-dwarf=false -l' $(INLINED:%=-gcflags=%=-dwarf=false)

$(STAGES) $(NIGHTLY_STAGES): export TIER = full

##@ The tiers of tests

test: fmt-check ## run the tests that need only Go (PKG=./core/raft selects some; TIER=full samples no sweep)
	$(GO_TEST) $(or $(PKG),./...)

# The rest of .ci/run. The browser binary is built first, because both halves need it.
ci: chromium node strip
	@.ci/beside.sh "ci-native lint" test-browser-main

NODE_PACKAGES = $(addprefix ./,$(sort $(dir $(shell git grep -l '^//go:build node' -- '*_test.go'))))

ci-native:
	$(GO_TEST) -tags node -count=1 $(NODE_PACKAGES)
	$(SUBMAKE) swarm lockstep RUNS=20 STEPS=20000 ETCD=3.6

test-full: ## run everything that .ci/run leaves out, stage by stage (needs Linux; takes hours)
	@.ci/stages.sh $(STAGES)

stages: ## name the stages of test-full, each of which is a target
	@echo $(STAGES)

nightly: ## run test-full and longer forms of its tests with a random seed (SEED=N repeats a run)
	@echo "nightly: the seed is $(SEED). To repeat a stage: make STAGE SEED=$(SEED)"
	@.ci/stages.sh $(STAGES) $(NIGHTLY_STAGES)

nightly-stages:
	@echo $(STAGES) $(NIGHTLY_STAGES)

##@ The stages of test-full

full-unit: node swarm promql ## whole sweeps, random faults, and the browser binary
	$(GO_TEST) -tags node,full -count=1 ./...

full-lint: vet lint ## the linters on every module and platform

full-chromium: node test-browser-rest ## the browser tests that .ci/run leaves out

full-browsers: ## the main paths in WebKit and Firefox
	$(SUBMAKE) test-webkit test-firefox ONLY='$(WEBKIT_TESTS)'

full-explore: node ## accessibility, and random input to the page
	$(SUBMAKE) walks monkey axe INPUTS=500

full-etcd: judges lockstep oracle oracle-auth robustness ## the comparisons with etcd 3.6 and 3.7

full-runbook: ## every command that we give to operators, and generated startups, on real servers
	$(SUBMAKE) runbook ALL=1
	GOBIN=$(CURDIR)/build/runbook/cfssl CGO_ENABLED=0 $(GO) install \
		github.com/cloudflare/cfssl/cmd/cfssl@v1.7.2 github.com/cloudflare/cfssl/cmd/cfssljson@v1.7.2
	$(COUNT_RETRIES) $(GO) test -tags runbook -count=1 -timeout $(TIMEOUT) -parallel 8 -run TestReal ./test/hosts

full-faults: faults sites programs ## what real clients and programs see during faults

full-kube: oracle-kube ## the comparisons with Kubernetes
	cd test/kube && $(GO) test -timeout $(TIMEOUT) -count=1 ./...

full-install: test-install test-edge exports ## installing, Cloudflare's runtime, and exports in other tools

full-recipes: recipes ## the embedding recipes, in real site generators

full-mutants: ablation mutants ## disabled rules and planted bugs, which the tests must catch

# The nightly stages add no tests. They run the same ones for longer, or under other conditions.

nightly-race: race cover

nightly-wasm: unit-node

nightly-fuzz: fuzz

nightly-swarm:
	$(SUBMAKE) swarm RUNS=10000
	$(SUBMAKE) robustness RUNS=1000

nightly-etcd:
	$(SUBMAKE) lockstep STEPS=5000000
	$(SUBMAKE) oracle oracle-auth OPS=100000
	$(SUBMAKE) oracle oracle-auth OPS=20000 MEMBERS=3
	$(SUBMAKE) ctl-lines OPS=50000
	$(SUBMAKE) judges ETCD=3.7 JUDGES_3.7=./...

nightly-kube:
	$(SUBMAKE) oracle-reflector OPS=500000
	$(SUBMAKE) oracle-kube OPS=20000

nightly-browsers: test-firefox monkey

nightly-stress: judges-stress
	$(SUBMAKE) browser-stress ROUNDS=3

# A sample this small varies widely, so the limit only notices a collapse. Read the survivors in the log.
nightly-mutants:
	$(SUBMAKE) random-mutants MUTANTS=30 LEAST_CAUGHT=60
