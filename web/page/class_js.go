package page

import (
	"syscall/js"
	"time"

	classes "github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/wire"
)

// attendance is this page's part in a class: it writes what static/class.js has to say to the room, reads the answers,
// and lets the run follow the teacher's. The script has the connection, and all that a person sees of the classes.
type attendance struct {
	*instance
	follows bool
	link    func() string // of the run that is shown
}

// listen gives the script what it needs.
func (p *attendance) listen() {
	p.host.Set("class", p.functions(map[string]func([]js.Value) any{
		"say":   func(args []js.Value) any { return request(args[0].Int(), args[1]) },
		"hear":  func(args []js.Value) any { return p.hear(bytesOf(args[0]), args[1].Bool()) },
		"room":  p.room,
		"lead":  func(args []js.Value) any { p.ask(wire.Action{Kind: wire.Lead, N: int64(args[0].Int())}); return nil },
		"leave": func([]js.Value) any { p.leave(); return nil },
		"link":  func([]js.Value) any { return p.link() },
		"drawn": func(args []js.Value) any {
			code := drawnLink(args[0].String())
			return string(code.HTML(nil, &p.options))
		},
	}))
}

// functions makes an object of functions that the document may call until the page is unmounted.
func (p *attendance) functions(list map[string]func([]js.Value) any) map[string]any {
	object := map[string]any{}
	for name, do := range list {
		f := js.FuncOf(func(_ js.Value, args []js.Value) any { return do(args) })
		p.callbacks = append(p.callbacks, f)
		object[name] = f
	}
	return object
}

// request is a request as a room reads it.
func request(kind int, said js.Value) js.Value {
	text := func(of js.Value, name string) string {
		if v := of.Get(name); v.Type() == js.TypeString {
			return v.String()
		}
		return ""
	}
	q := classes.Request{Kind: classes.RequestKind(kind), Key: text(said, "key"), Name: text(said, "name"),
		Link: text(said, "link")}
	if q.Kind == classes.Choose {
		q.Choice = said.Get("choice").Int()
	}
	if a := said.Get("question"); a.Truthy() {
		q.Ask = &classes.Question{Text: text(a, "text"), Right: a.Get("right").Int()}
		for list, i := a.Get("options"), 0; i < list.Length(); i++ {
			q.Ask.Options = append(q.Ask.Options, list.Index(i).String())
		}
	}
	d := classes.Delivery{ID: text(said, "id")}
	if asked := said.Get("asked"); asked.Truthy() {
		d.Asked = uint64(asked.Int())
	}
	return arrayOf(classes.EncodeRequest(q, d))
}

// show tells the room where the teacher's run is.
func (p *attendance) show(m *wire.Moment) {
	if m != nil {
		p.host.Call("moment",
			arrayOf(classes.EncodeRequest(classes.Request{Kind: classes.Show, Moment: m}, classes.Delivery{})))
	}
}

// hear reads an answer of the room. The run follows the teacher's if along says so.
func (p *attendance) hear(message []byte, along bool) any {
	a, report, err := classes.DecodeAnswer(message)
	if err != nil {
		return map[string]any{"code": string(classes.WrongVersion)}
	}
	if report.Stored != "" {
		return map[string]any{"stored": report.Stored}
	}
	if a.Moment != nil && along && (p.follows || a.Moment.Run != "") {
		p.follows = true
		p.ask(wire.Action{Kind: wire.Follow, Moment: a.Moment})
	}
	said := map[string]any{"teacher": a.Teacher, "asked": a.Asked, "sent": a.Sent, "counts": numbersOf(a.Counts),
		"shown": a.Shown, "students": a.Students, "closed": a.Closed, "refused": a.Refused, "code": string(a.Code),
		"rejected": report.Rejected, "moved": a.Moment != nil}
	if a.Question != nil {
		said["question"] = questionOf(a.Question)
	}
	if report.Polls != nil {
		polls := make([]any, len(report.Polls))
		for i, t := range report.Polls {
			polls[i] = map[string]any{"question": questionOf(&t.Question), "counts": numbersOf(t.Counts)}
		}
		said["polls"] = polls
	}
	if a.Chosen != nil {
		said["chosen"] = *a.Chosen
	}
	runs := make([]any, len(a.Runs))
	for i, r := range a.Runs {
		runs[i] = map[string]any{"name": r.Name, "link": r.Link}
	}
	said["runs"] = runs
	return said
}

func questionOf(q *classes.Question) map[string]any {
	options := make([]any, len(q.Options))
	for i, o := range q.Options {
		options[i] = o
	}
	return map[string]any{"text": q.Text, "options": options, "right": q.Right}
}

func numbersOf(list []int) []any {
	out := make([]any, len(list))
	for i, n := range list {
		out[i] = n
	}
	return out
}

// asks is what the page wants from the engine. Whoever does something to a run that follows the teacher's goes their
// own way from there on.
func (p *attendance) asks(acts []wire.Action) {
	for _, a := range acts {
		own := a.Kind <= wire.Live
		switch a.Kind {
		case wire.Fresh, wire.Open, wire.Goto, wire.Paste, wire.Learn, wire.InLesson:
			own = true
		}
		if own && p.follows {
			p.leave()
			p.host.Call("explores")
		}
	}
}

// leave lets the run be this person's own.
func (p *attendance) leave() {
	if p.follows {
		p.follows = false
		p.ask(wire.Action{Kind: wire.Follow})
	}
}

// room makes this page the host of a class for other windows of this machine: of the teacher's key, what was saved of
// it or null, and what sends a message to a connection.
func (p *attendance) room(args []js.Value) any {
	key, saved, deliver := args[0].String(), args[1], args[2]
	teacher := func(k string) bool { return k == key }
	send := func(conn int, message []byte) { deliver.Invoke(conn, arrayOf(message)) }
	room := classes.New(time.Now(), teacher)
	if saved.Truthy() {
		if old, err := classes.Restore(time.Now(), bytesOf(saved), teacher); err == nil {
			room = old
		}
	}
	return p.functions(map[string]func([]js.Value) any{
		"hear": func(args []js.Value) any { return room.Receive(time.Now(), args[0].Int(), bytesOf(args[1]), send) },
		"lose": func(args []js.Value) any { room.Leave(time.Now(), args[0].Int(), send); return nil },
		"save": func([]js.Value) any { return arrayOf(room.Save()) },
		"owes": func([]js.Value) any { return room.OwesReceipts() },
		"confirm": func([]js.Value) any {
			for _, receipt := range room.Receipts() {
				send(receipt.Conn, receipt.Message)
			}
			return nil
		},
	})
}
