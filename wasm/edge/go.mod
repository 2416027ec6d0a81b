module github.com/etcdscope/etcdscope/wasm/edge

go 1.27.0

toolchain go1.27.5

require (
	github.com/etcdscope/etcdscope v0.0.0
	github.com/syumai/workers v0.33.0
)

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/chai2010/gettext-go v1.0.3 // indirect
	github.com/itchyny/gojq v0.12.22 // indirect
	github.com/itchyny/timefmt-go v0.1.9 // indirect
	github.com/vmihailenco/msgpack/v5 v5.4.1 // indirect
	github.com/vmihailenco/tagparser/v2 v2.0.0 // indirect
	go.yaml.in/yaml/v2 v2.4.5 // indirect
	golang.org/x/image v0.49.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/text v0.45.0 // indirect
)

replace github.com/etcdscope/etcdscope => ../..

tool github.com/syumai/workers/cmd/workers-assets-gen
