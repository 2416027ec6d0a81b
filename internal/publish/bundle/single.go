package bundle

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
)

const singlePage = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>etcdscope</title>
</head>
<body>
<noscript>Turn on JavaScript to run the simulator.</noscript>
<script type="text/plain" id="license-notices">
%s</script>
<script>%s</script>
</body>
</html>
`

// packedFile is where a file is in the archive that static/single/unpack.js reads.
type packedFile struct {
	Name  string `json:"name"`
	Start int    `json:"start"`
	End   int    `json:"end"`
}

// Single returns the simulator, the lessons and the tools as one HTML file that needs neither a server nor a network.
// Binaries is the directory with the compiler's results.
func Single(root, binaries string) ([]byte, error) {
	d, err := draft(root, binaries, frontend.SingleFile)
	if err != nil {
		return nil, err
	}
	// A worker that was started from a blob cannot load another script.
	d.files["worker.js"] = slices.Concat(d.files["wasm_exec.js"], d.files["worker.js"])
	notices := bytes.ReplaceAll(d.files[build.NoticesFile], []byte("</script"), []byte(`<\/script`))

	var contents []byte
	var index []packedFile
	for _, name := range d.names() {
		if !previewFile.MatchString(name) {
			index = append(index, packedFile{name, len(contents), len(contents) + len(d.files[name])})
			contents = append(contents, d.files[name]...)
		}
	}
	var archive bytes.Buffer
	w := gzip.NewWriter(&archive)
	_, err = w.Write(contents)
	if err := errors.Join(err, w.Close()); err != nil {
		return nil, err
	}

	script, err := d.bundle.Script("single/unpack.js", map[string]any{"ARCHIVE": archive.Bytes(), "ARCHIVE_INDEX": index})
	return fmt.Appendf(nil, singlePage, notices, script), err
}
