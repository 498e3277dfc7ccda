// An object store on loopback with the latency and bandwidth of S3, for the benchmark row `map-feed`.
//
// It shares the cores of the workers, which a real store does not. So it checks no signature, has no TLS, and sends its
// files with sendfile. It lists no objects: whoever starts it deletes them.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path"
	"runtime"
	"time"
)

const (
	// The first request of a connection waits twice, for the handshakes of TCP and TLS.
	latency        = 30 * time.Millisecond
	bytesPerSecond = 90_000_000
	writeSize      = 512 * 1024
)

type requestCountKey struct{}

func main() {
	folder := flag.String("folder", "", "the folder for the objects")
	flag.Parse()
	// Further threads would spin on the cores that the measured programs need.
	runtime.GOMAXPROCS(1)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("listening on %s\n", listener.Addr())
	server := http.Server{
		IdleTimeout: 20 * time.Second,
		ConnContext: func(ctx context.Context, _ net.Conn) context.Context {
			return context.WithValue(ctx, requestCountKey{}, new(int))
		},
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			count := r.Context().Value(requestCountKey{}).(*int)
			if *count++; *count == 1 {
				time.Sleep(latency)
			}
			time.Sleep(latency)
			if err := serve(w, r, path.Join(*folder, path.Base(r.URL.Path))); err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
			}
		}),
	}
	log.Fatal(server.Serve(listener))
}

func serve(w http.ResponseWriter, r *http.Request, name string) error {
	if r.Method == http.MethodPut {
		file, err := os.Create(name)
		if err != nil {
			return err
		}
		defer file.Close()
		_, err = copyPaced(file, r.Body, r.ContentLength)
		return err
	}
	if r.Method == http.MethodGet && r.URL.RawQuery == "" {
		http.ServeFile(pacedResponse{w}, r, name)
	}
	return nil
}

type pacedResponse struct{ http.ResponseWriter }

// ReadFrom gets the file from http.ServeFile, limited to the requested range.
func (w pacedResponse) ReadFrom(from io.Reader) (int64, error) {
	limited := from.(*io.LimitedReader)
	return copyPaced(w.ResponseWriter, limited.R, limited.N)
}

// copyPaced copies each part at the time when its last byte is due.
func copyPaced(to io.Writer, from io.Reader, size int64) (copied int64, err error) {
	for start := time.Now(); copied < size && err == nil; {
		part := min(writeSize, size-copied)
		time.Sleep(time.Until(start.Add(time.Duration(copied+part) * time.Second / bytesPerSecond)))
		part, err = io.CopyN(to, from, part)
		copied += part
	}
	return copied, err
}
