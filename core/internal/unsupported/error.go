package unsupported

// Error is a refusal as a Go error.
type Error struct {
	What    string // a singular noun phrase, such as "grep -P"
	Instead string // a sentence that names the nearest thing that works
}

// Error returns the refusal without the program's name and the final newline.
func (e *Error) Error() string { return e.What + middle + e.Instead }
