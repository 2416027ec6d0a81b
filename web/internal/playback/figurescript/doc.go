// Package figurescript runs the script of a figure or a walkthrough on a player. docs/embedding.md describes the
// format.
//
// Parse divides the text into a Program: the setup, the buttons and steps, and the sliders. A section's commands stay
// text until it is pressed, because they can contain the sliders' values. Then they are compiled to lines for
// internal/steps, and run as the player's job. A Script also keeps what those lines have said and printed.
//
// Nothing here draws a control. web/figure does that for documents, and web/internal/present/slideshow for the
// simulator page.
//
// Reading order: program.go, compile.go, script.go, start.go, task.go.
package figurescript
