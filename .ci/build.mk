# Targets that build, serve and publish etcdscope. The Makefile includes this file.

.PHONY: run
run: ## serve the page at http://127.0.0.1:8080, rebuild and reload when a file changes
	cd cmd/devserver && $(GO) run .

.PHONY: build
build: ## compile the browser binary into build/
	@mkdir -p build
	$(JS) $(EXPERIMENT) $(GO) build -trimpath -ldflags='-s -w' $(GCFLAGS) -o build/app.wasm ./wasm
	cp -f "$$($(GO) env GOROOT)/lib/wasm/wasm_exec.js" build/wasm_exec.js

.PHONY: strip
strip: build ## the same without what a browser does not need: build/app.stripped.wasm (docs/adr/0005)
	cd internal/wasmstrip && $(GO) run . -o ../../build/app.stripped.wasm ../../build/app.wasm

.PHONY: dist
dist: strip node ## put everything that a static host needs into dist/: names with hashes, .br and .gz beside each file
	rm -rf dist
	mkdir -p dist
	cp -R static/. lessons dist/
	cp build/app.stripped.wasm dist/app.wasm
	cp build/wasm_exec.js dist/
	$(GO) run ./cmd/poster dist/index.html
	$(GO) run ./cmd/poster -scripts test/scripts dist/gallery.html
	node .ci/dist.js dist

.PHONY: single
single: strip node ## one HTML file with everything in it, for a USB stick: build/etcdscope.html
	rm -rf build/single && mkdir -p build/single
	cp -R static/. lessons build/single/ && cp build/wasm_exec.js build/single/
	cp build/app.stripped.wasm build/single/app.wasm
	$(GO) run ./cmd/poster build/single/index.html
	node .ci/single.js build/single build/etcdscope.html

.PHONY: edge
edge: node ## the worker for Cloudflare, with what serves shared runs: build/edge/ (docs/deploy.md)
	cd wasm/edge && $(GO) tool workers-assets-gen -mode=go -o ../../build/edge
	cp wasm/edge/*.mjs build/edge/
	cd wasm/edge && $(JS) $(EXPERIMENT) $(GO) build -trimpath -ldflags='-s -w' \
		-gcflags='all=-l -d=variablemakethreshold=0' -o ../../build/edge.wasm .
	cd internal/wasmstrip && $(GO) run . -o ../../build/edge/app.wasm ../../build/edge.wasm
	@gzip -9 -c build/edge/app.wasm | wc -c | \
		awk '{ print "edge: " $$1 " bytes of gzip, 3,000,000 are allowed"; exit $$1 > 3000000 }'

.PHONY: deploy
deploy: edge dist ## publish page and worker with your account at Cloudflare: docs/deploy.md says what to do first
	cd wasm/edge && npx --yes wrangler@4 d1 migrations apply etcdscope --remote
	cd wasm/edge && npx --yes wrangler@4 deploy

.PHONY: edge-dev
edge-dev: edge dist ## run that worker on this machine, at http://127.0.0.1:8790 (Node 22; downloads wrangler)
	cd wasm/edge && npx --yes wrangler@4 d1 migrations apply etcdscope --local
	cd wasm/edge && npx --yes wrangler@4 dev --local --ip 127.0.0.1 --port 8790

.PHONY: test-edge
test-edge: edge ## the same questions to that worker as to the development server, in workerd (downloads it)
	cd test/edge && npm install --no-fund --no-audit --no-package-lock && $(GO) vet ./... && \
		$(GO) test -count=1 -bench . -benchtime 200x ./...

.PHONY: release
release: dist ## dist/ as an archive with its checksum, named by the version: build/etcdscope-VERSION.tar.gz
	version=$$($(GO) run ./cmd/etcdscope version); \
	tar --sort=name --owner=0 --group=0 --numeric-owner --mtime='2026-01-01 00:00Z' \
		-czf build/etcdscope-$$version.tar.gz -C dist . && \
	cd build && sha256sum etcdscope-$$version.tar.gz | tee etcdscope-$$version.sha256

STUDENTS ?= 300
LASTS ?= 5m

.PHONY: load-class
load-class: ## a class on the development server: how long a command takes to all (STUDENTS=300 LASTS=5m; quiet machine)
	cd cmd/devserver && $(GO) test -count=1 -timeout 0 -v -run TestLoad . -args \
		-students $(STUDENTS) -lasts $(LASTS) -slowest 250ms

.PHONY: test-install
test-install: ## install the program and the npm package outside the checkout, and use them
	$(GO) test -tags install -count=1 -timeout $(TIMEOUT) ./test/install
