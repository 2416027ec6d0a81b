// Package classlimit has the limits of a class that the page's scripts need as well as the server.
//
// The build copies them into static/class/constants.js. They are here, and not with the other limits in web/class, so
// that they do not become part of the public Go API.
package classlimit

import "time"

const (
	// Duration is how long a class can last.
	Duration = 8 * time.Hour

	// CodeLetters are those of a class's code. None looks like another.
	CodeLetters = "23456789ACDEFGHJKMNPQRTVWXY"
	// CodeLength is the number of letters in a code.
	CodeLength = 5

	// KeyBytes limits the key that identifies a teacher or a student.
	KeyBytes = 64

	// NameLength limits what a student can type as a name.
	NameLength = 30
	// NameBytes has room for NameLength characters of up to three bytes.
	NameBytes = 96

	// QuestionBytes limits a question, and each of its options.
	QuestionBytes = 500
)
