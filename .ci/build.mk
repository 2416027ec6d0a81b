# Targets that build, serve and publish etcdscope. The Makefile includes this file.

VERSION = $(shell sed -n 's/^const Current = "\(.*\)"/\1/p' core/version/version.go)
WRANGLER = cd wasm/edge && npx --yes wrangler@4
# `make dist CLOUDFLARE=false` accepts a site that exceeds Cloudflare's limits.
CLOUDFLARE = true

##@ Build, serve and publish

# `go build -v` names each package that it compiles. The loop prints a dot for each, and lets other lines through.
.PHONY: run
run: ## serve the page at http://127.0.0.1:8080, and rebuild when a file changes (DEBUG=1 keeps line numbers)
	@echo "Building the server. The first build takes a minute or two."
	@set -o pipefail; $(GO) build -v -o build/ ./cmd/devserver 2>&1 | while IFS= read -r line; do \
		case $$line in *[[:space:]]*) printf '\n%s' "$$line" ;; *) printf . ;; esac; \
	done; status=$$?; echo; exit $$status
	@build/devserver $(if $(filter 1,$(DEBUG)),--debug)

.PHONY: build
build: ## compile the debugging build of the browser binary into build/
	$(GO) run ./internal/publish/build/mkwasm build

.PHONY: strip
strip: ## build the optimized browser binary that ships, build/app.stripped.wasm
	$(GO) run ./internal/publish/build/mkwasm -strip build/stripped
	mv build/stripped/app.wasm build/app.stripped.wasm
	mv build/stripped/*.wasm build/stripped/wasm_exec.js build/ && rmdir build/stripped

.PHONY: dist
dist: ## build the static site into dist/ (SITE_URL=https://example.com/etcd/ adds a sitemap and previews)
	rm -rf dist
	$(GO) run ./internal/publish/bundle/mksite -cloudflare=$(CLOUDFLARE) -url '$(SITE_URL)' dist

.PHONY: single
single: ## build the simulator, the lessons and the tools as one offline HTML file, build/etcdscope.html
	rm -rf build/single
	$(GO) run ./internal/publish/build/mkwasm -strip build/single
	$(GO) run ./internal/publish/bundle/mksite -single build/etcdscope.html build/single

.PHONY: edge
edge: ## build the Cloudflare worker into build/edge/ (docs/hosting.md)
	cd wasm/edge && $(GO) tool workers-assets-gen -mode=go -o ../../build/edge
	cp wasm/edge/*.mjs build/edge/
	toolchain=$$($(GO) run ./internal/publish/build/mkwasm -toolchain) && cd wasm/edge && \
		env $(JS) $$toolchain $(GO) build -trimpath -ldflags='-s -w' -gcflags=all=-l -o ../../build/edge.wasm .
	$(GO) run ./internal/publish/wasmstrip -o build/edge/app.wasm build/edge.wasm
	@set -o pipefail; cat build/edge/* | wc -c | \
		awk '{ print "edge: " $$1 " bytes; Cloudflare allows 63.9 MiB"; exit $$1 > 63.9 * 1024 * 1024 }'

# Only the worker can serve the files that .assetsignore leaves out, so the site for other hosts does not include it.
.PHONY: edge-dist
edge-dist: dist
	cp wasm/edge/.assetsignore dist/

.PHONY: deploy
deploy: SITE_URL ?= $(shell sed -n 's/.*"HOME_URL": "\([^"]*\)".*/\1/p' wasm/edge/wrangler.jsonc)
deploy: node edge edge-dist ## publish the site and worker to Cloudflare (docs/hosting.md)
	$(WRANGLER) d1 migrations apply etcdscope --remote
	$(WRANGLER) deploy

.PHONY: edge-dev
edge-dev: node edge edge-dist ## run the worker locally at http://127.0.0.1:8790
	$(WRANGLER) d1 migrations apply etcdscope --local
	$(WRANGLER) dev --local --ip 127.0.0.1 --port 8790

.PHONY: edge-backup
edge-backup: node ## export the worker's shared runs to build/runs.sql, in a form that D1 can import
	@mkdir -p build
	$(WRANGLER) d1 export etcdscope --remote --output ../../build/export.sql
	node wasm/edge/split-backup.js <build/export.sql >build/runs.sql

.PHONY: release
release: dist node ## build the binaries, the static site, the npm package and checksums into build/release/
	.ci/release.sh $(VERSION)
