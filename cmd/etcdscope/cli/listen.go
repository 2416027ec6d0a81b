package cli

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/internal/publish/server"
)

// Without --listen the server takes the first free port in this range. The same port on every start matters, because
// browsers keep saved runs by origin.
const firstPort, lastPort = 8080, 8099

func listen(o *serveOptions) (l net.Listener, err error) {
	if o.listen != "" {
		l, err = net.Listen("tcp", o.listen)
		if err != nil {
			return nil, fmt.Errorf("%w; pass a free HOST:PORT to --listen, such as 127.0.0.1:8081", err)
		}
		return l, nil
	}
	host, last := "127.0.0.1", lastPort
	if o.classroom {
		host = ""
	}
	if o.publicURL != nil {
		last = firstPort // The public URL would not lead to another port.
	}
	for port := firstPort; port <= last; port++ {
		l, err = net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(port)))
		if err == nil {
			return l, nil
		}
	}
	return nil, fmt.Errorf("%w; choose another port with --listen", err)
}

// location says where people reach the server.
type location struct {
	bound  *net.TCPAddr
	home   string   // the address to print, ending in a slash
	public *url.URL // the address for links; nil if they follow each request
	others []string // addresses on this computer's other networks, if home is a guess
}

// locate works out the server's addresses. lan lists this computer's addresses, most likely first.
func locate(o *serveOptions, bound *net.TCPAddr, lan []net.IP) (at location, err error) {
	address := func(ip net.IP) string {
		scheme := "http://"
		if o.tlsCert != "" {
			scheme = "https://"
		}
		return scheme + net.JoinHostPort(ip.String(), strconv.Itoa(bound.Port)) + "/"
	}
	at = location{bound: bound, home: address(bound.IP), public: o.publicURL}
	switch {
	case o.publicURL != nil:
		at.home = o.publicURL.String()
		return at, nil
	case !o.classroom:
		if bound.IP.IsUnspecified() {
			at.home = address(net.IPv4(127, 0, 0, 1))
		}
		return at, nil
	case bound.IP.IsLoopback():
		return at, errors.New("students cannot reach a loopback address; leave out --listen, or pass your proxy's " +
			"address as --public-url. To rehearse, leave out --classroom and open a class in the page")
	case bound.IP.IsUnspecified() && len(lan) == 0:
		return at, errors.New("this computer has no network address; connect to the classroom's network, or pass " +
			"--public-url")
	case bound.IP.IsUnspecified():
		at.home = address(lan[0])
		for _, ip := range lan[1:] {
			at.others = append(at.others, address(ip))
		}
	}
	at.public, err = server.ParsePublicURL(at.home)
	return at, err
}

// virtualInterface matches the names that containers, virtual machines and VPNs give their interfaces.
var virtualInterface = regexp.MustCompile(
	`(?i)^(docker|br-|bridge|veth|virbr|vmnet|vbox|virtualbox|vmware|cni|flannel|podman|lx[cd]|u?tun|tap|wg|tailscale|zt)`)

// lanAddresses returns this computer's IPv4 addresses, with those that phones are most likely to reach first.
func lanAddresses() []net.IP {
	var addresses []interfaceAddress
	interfaces, _ := net.Interfaces() // Without any, locate asks for --public-url.
	for _, i := range interfaces {
		list, _ := i.Addrs()
		for _, a := range list {
			if network, isIP := a.(*net.IPNet); isIP && i.Flags&net.FlagRunning != 0 {
				addresses = append(addresses, interfaceAddress{i.Name, network.IP})
			}
		}
	}
	return rankAddresses(addresses)
}

type interfaceAddress struct {
	name string
	ip   net.IP
}

func rankAddresses(addresses []interfaceAddress) []net.IP {
	var private, public, virtual []net.IP
	for _, a := range addresses {
		switch {
		case a.ip.To4() == nil || !a.ip.IsGlobalUnicast():
		case virtualInterface.MatchString(a.name):
			virtual = append(virtual, a.ip)
		case a.ip.IsPrivate():
			private = append(private, a.ip)
		default:
			public = append(public, a.ip)
		}
	}
	return slices.Concat(private, public, virtual)
}
