// Package lessons takes each lesson of directory lessons as a person would, and judges the lesson by what comes of it.
//
//	Read       a lesson with its texts in all languages
//	Check      takes it with its solution, doing nothing, slowly, and by the letter of its hints
//	Coverage   which claims of the article the lessons are about
//
// Reading order: lessons.go, check.go, directed.go, drill.go, learners.go, change.go, prose.go, coverage.go,
// written.go (files that are made of the lessons).
package lessons
