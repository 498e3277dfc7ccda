// A TCP proxy on loopback that adds a round trip to a server's connections, for `npm run bench -- --round-trip`.
//
// It holds back only what the server sends, for the whole round trip. Clients cannot tell that from half the time in
// each direction, and it needs half as many timers.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

const (
	clockMonotonic = 1
	readSize       = 64 * 1024
	chunksInFlight = 1024
)

type chunk struct {
	data []byte
	due  time.Time
}

func main() {
	port := flag.Int("port", 0, "the server's port on 127.0.0.1")
	delay := flag.Duration("delay", 0, "the round trip to add")
	flag.Parse()
	// Further threads would spin on the cores that the measured programs need.
	runtime.GOMAXPROCS(1)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("listening on %s\n", listener.Addr())
	for {
		client, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go serve(client, *port, *delay)
	}
}

func serve(client net.Conn, port int, delay time.Duration) {
	defer client.Close()
	server, err := net.DialTCP("tcp", nil, &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
	if err != nil {
		log.Print(err)
		return
	}
	defer server.Close()
	go func() {
		// A write fails only when the server is gone, which the other reader notices.
		forEachRead(client, func(data []byte) { server.Write(data) })
		server.CloseWrite()
	}()
	replies := make(chan chunk, chunksInFlight)
	go func() {
		forEachRead(server, func(data []byte) { replies <- chunk{bytes.Clone(data), time.Now().Add(delay)} })
		close(replies)
	}()
	timer := newTimer()
	defer timer.file.Close()
	for reply := range replies {
		timer.sleepUntil(reply.due)
		if _, err := client.Write(reply.data); err != nil {
			server.Close()
		}
	}
}

func forEachRead(from net.Conn, use func([]byte)) {
	buffer := make([]byte, readSize)
	for {
		length, err := from.Read(buffer)
		if err != nil {
			return
		}
		use(buffer[:length])
	}
}

// timer is a timerfd. Go's own timers wait in epoll, whose timeout is in whole milliseconds.
type timer struct {
	fd   uintptr
	file *os.File
}

func newTimer() timer {
	fd, _, errno := syscall.RawSyscall(syscall.SYS_TIMERFD_CREATE, clockMonotonic, syscall.O_NONBLOCK, 0)
	if errno != 0 {
		log.Fatal("timerfd_create: ", errno)
	}
	return timer{fd, os.NewFile(fd, "timer")}
}

func (t timer) sleepUntil(due time.Time) {
	left := time.Until(due)
	if left <= 0 {
		return
	}
	setting := struct{ interval, value syscall.Timespec }{value: syscall.NsecToTimespec(left.Nanoseconds())}
	_, _, errno := syscall.RawSyscall6(syscall.SYS_TIMERFD_SETTIME, t.fd, 0, uintptr(unsafe.Pointer(&setting)), 0, 0, 0)
	if errno != 0 {
		log.Fatal("timerfd_settime: ", errno)
	}
	var expirations [8]byte
	if _, err := t.file.Read(expirations[:]); err != nil {
		log.Fatal(err)
	}
}
