// Package lesson shows a person what to do, and notices that it was done.
//
//	Lesson, Step, Part    the first minute: what there is to do, step by step
//	FirstMinute           the lesson that a visitor is offered first
//	Progress              how far a person is in it; Watch asks for the goals
//	File, Prose, About    a lesson of directory lessons: its run, question and goal; its texts in one language; its place
//	Taking                how far a person is in such a lesson; Watch asks for stops, options and the goal
//
// A goal is an expression over the facts of core/script, which core/executor asks for. So it does not matter how
// something was done: by the button that the lesson names, by a command, or long before the lesson came to it. Nothing
// here changes a run.
//
// Which option of a lesson is right is written nowhere: each is a claim about the run, and the run decides.
//
// Reading order: lesson.go, first_minute.go, progress.go, file.go, solution.go, prose.go, taking.go, golf.go, about.go.
package lesson
