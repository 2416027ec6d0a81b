package scene

import "testing"

func TestALabelIsNotNextToAnotherMember(t *testing.T) {
	for w := 320.0; w <= 900; w += 20 {
		for h := 200.0; h <= 500; h += 10 {
			l := Arrange(names("n", 3), names("c", 2), nil, Size{w, h})
			for _, m := range l.Members {
				text, _, _ := labelBox(&m, m.Label.W/2, m.Label.H)
				for _, other := range l.Members {
					if !l.Bare && other.Name != m.Name && text.near(other.At, l.R+24) {
						t.Errorf("%vx%v: the label of %s could be that of %s", w, h, m.Name, other.Name)
					}
				}
			}
		}
	}
}
