package scene_test

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/scene"
)

func TestNoTextBecomesMarkup(t *testing.T) {
	const text = `"><script a='&'>`
	shape := scene.Shape{ID: text, Class: text, Title: text,
		Body: []scene.El{{Tag: "text", Attrs: []scene.Attr{{Name: "aria-label", Value: text}}, Text: text}}}
	picture := scene.Picture{Shapes: []scene.Shape{shape}, Size: scene.Size{W: 400, H: 300}, Caption: text, Title: text}
	file := scene.Strip([]scene.Picture{picture}, text)
	const places = 8 // five in the shape, two in the picture, and the title of the file
	intact := 0
	for decoder := xml.NewDecoder(strings.NewReader(file)); ; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatalf("%v in\n%s", err, file)
		}
		switch token := token.(type) {
		case xml.CharData:
			intact += strings.Count(string(token), text)
		case xml.StartElement:
			for _, a := range token.Attr {
				intact += strings.Count(a.Value, text)
			}
		}
	}
	if intact != places {
		t.Errorf("the text is intact in %d of %d places:\n%s", intact, places, file)
	}
}

func TestEscapeCoversEachCharacter(t *testing.T) {
	if got, want := scene.Escape("&<>\"'\x00"), "&amp;&lt;&gt;&#34;&#39;\uFFFD"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
