//go:build !alertmanager

package main

import (
	"errors"
	"io"
	"log"

	"github.com/hashicorp/memberlist"
)

// memberlist's own transport, on a free port.
func listen(o options, address string) (under transport, err error) {
	if o["tls"] != "" {
		return nil, errors.New("--tls needs the build with Alertmanager's transport")
	}
	quiet := log.New(io.Discard, "", 0)
	for attempt := 0; attempt < 20; attempt++ { // the port must be free for both kinds
		under, err = memberlist.NewNetTransport(&memberlist.NetTransportConfig{
			BindAddrs: []string{address}, BindPort: 0, Logger: quiet})
		if err == nil {
			break
		}
	}
	return under, err
}

// This transport sends packets over UDP.
func tlsCounts() (packetConnections, handshakes int64) { return 0, 0 }
