package sim

// What goes over a client's connection below the calls and the streams: how it comes to be, whether anybody is there,
// and its end. The operating system of a member takes connections as soon as the process runs, and refuses them when
// it does not. A connection is ready for calls when the process itself has sent its HTTP/2 settings: one that is
// paused, or that does not serve yet, sends none.

// SignalKind says what a signal is.
type SignalKind uint8

// The kinds, in the order in which a connection comes to be.
const (
	Syn      SignalKind = iota // from the client: TCP's first segment
	SynAck                     // the operating system's answer
	Rst                        // or this one: no process listens there
	Preface                    // from the client: HTTP/2's first frame, which the process has to read
	Settings                   // from the process: Incarnation is its number; calls can be made
	Ping                       // from the client: gRPC's keepalive
	Pong
	Closed // the process with the number Incarnation has ended, and its connections with it
	Cancel // from the client: it no longer waits for Request (HTTP/2's RST_STREAM, or the end of the connection)
	GoAway // the process with the number Incarnation is shutting down, and takes no new calls or streams
)

// Signal is one of them. It is immutable.
type Signal struct {
	Kind        SignalKind
	Client      Host
	Conn        uint64 // the client's number for the connection; of a Closed 0
	Incarnation uint32 // of the member's process
	Request     uint64 // of a Cancel
}
