package main

import (
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// What all nodes of this process have sent: datagrams, their bytes as handed to the operating
// system, the streams they opened, and bytes written to streams, those they answered on included.
var sent struct {
	packets, packetBytes, streams, streamBytes atomic.Int64
}

type traffic struct{ packets, packetBytes, streams, streamBytes float64 }

func trafficNow() traffic {
	return traffic{float64(sent.packets.Load()), float64(sent.packetBytes.Load()),
		float64(sent.streams.Load()), float64(sent.streamBytes.Load())}
}

func (a traffic) minus(b traffic) traffic {
	return traffic{a.packets - b.packets, a.packetBytes - b.packetBytes, a.streams - b.streams,
		a.streamBytes - b.streamBytes}
}

// What listen returns. A build tag selects the implementation.
type transport interface {
	memberlist.Transport
	GetAutoBindPort() int
}

// A transport that counts what goes through it.
type wire struct {
	transport
	streams chan net.Conn
}

func newWire(o options, config *memberlist.Config) (*wire, error) {
	under, err := listen(o, config.BindAddr)
	if err != nil {
		return nil, err
	}
	config.BindPort = under.GetAutoBindPort()
	config.AdvertisePort = config.BindPort
	w := &wire{transport: under, streams: make(chan net.Conn)}
	go func() {
		for stream := range under.StreamCh() {
			w.streams <- countedStream{stream}
		}
	}()
	return w, nil
}

func (w *wire) StreamCh() <-chan net.Conn { return w.streams }

func (w *wire) WriteTo(data []byte, addr string) (time.Time, error) {
	return w.WriteToAddress(data, memberlist.Address{Addr: addr})
}

func (w *wire) WriteToAddress(data []byte, to memberlist.Address) (time.Time, error) {
	at, err := w.transport.WriteTo(data, to.Addr)
	if err == nil {
		sent.packets.Add(1)
		sent.packetBytes.Add(int64(len(data)))
	}
	return at, err
}

func (w *wire) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	return w.DialAddressTimeout(memberlist.Address{Addr: addr}, timeout)
}

func (w *wire) DialAddressTimeout(to memberlist.Address, timeout time.Duration) (net.Conn, error) {
	stream, err := w.transport.DialTimeout(to.Addr, timeout)
	if err != nil {
		return nil, err
	}
	sent.streams.Add(1)
	return countedStream{stream}, nil
}

type countedStream struct{ net.Conn }

func (s countedStream) Write(data []byte) (int, error) {
	written, err := s.Conn.Write(data)
	sent.streamBytes.Add(int64(written))
	return written, err
}
