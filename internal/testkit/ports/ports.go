//go:build !js

// Package ports reserves TCP ports for test servers whose address must be known before they start.
//
// Listening on port 0 and closing the listener reserves nothing: the kernel may give the same port to the next caller,
// or to an outgoing connection, before the server binds it. So these ports come from below the kernel's ephemeral
// range, and each is claimed by binding the UDP port of the same number. That leaves the TCP port free, keeps other
// test processes away from it, and needs no cleanup.
package ports

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/url"
	"strconv"
	"sync"
	"syscall"
)

// Ephemeral ports start at 32768 on Linux, and at 49152 on macOS and Windows.
const firstPort, portCount = 20_000, 10_000

var host = [4]byte{127, 0, 0, 1}

// claims keeps the garbage collector from closing the sockets.
var claims struct {
	sync.Mutex
	sockets []net.PacketConn
}

// Port reserves a port on 127.0.0.1 until the process exits. It panics if none is left.
func Port() string {
	start := rand.IntN(portCount)
	for i := range portCount {
		if port := firstPort + (start+i)%portCount; claim(port) {
			return strconv.Itoa(port)
		}
	}
	panic(fmt.Sprintf("no free port from %d to %d", firstPort, firstPort+portCount-1))
}

// Address reserves a port and returns it as host:port.
func Address() string { return net.JoinHostPort(net.IP(host[:]).String(), Port()) }

// URLs reserves a port and returns it in the form that etcd's configuration takes.
func URLs() []url.URL { return []url.URL{{Scheme: "http", Host: Address()}} }

// claim reserves a port, unless it is reserved already or an unrelated program listens on it.
func claim(port int) bool {
	socket, err := net.ListenUDP("udp", &net.UDPAddr{IP: host[:], Port: port})
	if err != nil {
		return false
	}
	claims.Lock()
	defer claims.Unlock()
	claims.sockets = append(claims.sockets, socket)
	return canBind(port)
}

// canBind binds a TCP port without listening. A listener could be copied into a child that another goroutine is
// forking, and would then keep the server out until the child calls exec.
func canBind(port int) bool {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return false
	}
	defer func() { _ = syscall.Close(socket) }() // Nothing was written to it.
	syscall.CloseOnExec(socket)
	return syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1) == nil &&
		syscall.Bind(socket, &syscall.SockaddrInet4{Addr: host, Port: port}) == nil
}
