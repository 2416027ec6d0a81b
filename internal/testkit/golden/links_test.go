package golden

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"errors"
	"io"
	"testing"
)

func TestALinksDigestDependsOnItsScriptAlone(t *testing.T) {
	digest := func(script string, level int) string {
		var packed bytes.Buffer
		w, _ := zlib.NewWriterLevel(&packed, level)
		_, err := io.WriteString(w, script)
		if err := errors.Join(err, w.Close()); err != nil {
			t.Fatal(err)
		}
		return Layout(`<a href="` + linkPrefix + base64.RawURLEncoding.EncodeToString(packed.Bytes()) + `&step=1">`)
	}
	if digest("crash n1", zlib.NoCompression) != digest("crash n1", zlib.BestCompression) {
		t.Error("the digest depends on the compressor")
	}
	if digest("crash n1", zlib.BestCompression) == digest("crash n2", zlib.BestCompression) {
		t.Error("the digest does not depend on the script")
	}
}
