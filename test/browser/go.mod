module github.com/etcdscope/etcdscope/test/browser

go 1.27.0

toolchain go1.27.5

require (
	github.com/chromedp/cdproto v0.162.8
	github.com/chromedp/chromedp v0.25.0
	github.com/coder/websocket v1.8.17
	github.com/etcdscope/etcdscope v0.0.0
)

require (
	github.com/andybalholm/brotli v1.4.0 // indirect
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/chai2010/gettext-go v1.0.3 // indirect
	github.com/dchest/siphash v1.2.3 // indirect
	github.com/evanw/esbuild v0.28.2 // indirect
	github.com/go-json-experiment/json v0.0.0-20260213210345-44df1a37e875 // indirect
	github.com/gofrs/flock v0.13.2 // indirect
	github.com/itchyny/gojq v0.12.22 // indirect
	github.com/itchyny/timefmt-go v0.1.9 // indirect
	github.com/vmihailenco/msgpack/v5 v5.4.1 // indirect
	github.com/vmihailenco/tagparser/v2 v2.0.0 // indirect
	github.com/yuin/goldmark/v2 v2.2.1 // indirect
	go.yaml.in/yaml/v2 v2.4.5 // indirect
	golang.org/x/image v0.49.0 // indirect
	golang.org/x/sync v0.25.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/text v0.45.0 // indirect
	honnef.co/go/js/dom/v2 v2.0.0-20231112215516-51f43a291193 // indirect
	rsc.io/qr v0.2.0 // indirect
)

replace github.com/etcdscope/etcdscope => ../..
