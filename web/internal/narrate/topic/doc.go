// Package topic has what each view says about its own subject, in one file per subject.
//
// A view's model carries the findings, which are plain data so that they can be sent to the page. The view chooses the
// sentence when it is drawn, because the choice also decides its buttons, and passes it to picture.Canvas.Say. The
// comment of each sentence gives the condition under which it is true.
//
// A sentence about etcd in general has the claim of the sentence that it explains.
package topic
