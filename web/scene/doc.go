// Package scene turns a Frame into a picture: a list of shapes with stable ids, laid out for a given size.
//
// The same Frame and Size give the same shapes in a browser, in a test and in a still; only a pill of a message prefers
// to stay where the Layout remembers it. The page paints the shapes into its SVG and touches only what changed; SVG
// writes the same shapes as a file. There are three steps: Arrange says where everything stands (layout.go, sides.go),
// Draw says what it looks like (draw.go, member.go, client.go, server.go, link.go, region.go, message.go,
// bundle.go, of what shape.go and text.go measure), and SVG writes it down (svg.go), or Strip
// several of them (strip.go). ArrangeSteady keeps the members in their seats during a partition (steady.go,
// territory.go), and placer.go decides which labels get room. Groups (stroke.go) reads a line that a person drew
// across the picture. Colours are CSS variables (palette.go), so that light and dark are the same drawing.
package scene
