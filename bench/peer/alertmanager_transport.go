//go:build alertmanager

// Build with "-tags alertmanager". A separate program keeps Alertmanager's dependencies out of the
// measurements of plain memberlist.

package main

import (
	"context"
	"crypto/tls"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	alertmanager "github.com/prometheus/alertmanager/cluster"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/config"
	"github.com/prometheus/exporter-toolkit/web"
)

// The members that this process has sent a packet to. The pool keeps a connection to each.
var dialed struct {
	addresses sync.Map
	count     atomic.Int64
}

type pooledTransport struct{ *alertmanager.TLSTransport }

func (t pooledTransport) WriteTo(data []byte, address string) (time.Time, error) {
	at, err := t.TLSTransport.WriteTo(data, address)
	if err == nil {
		if _, known := dialed.addresses.LoadOrStore(address, true); !known {
			dialed.count.Add(1)
		}
	}
	return at, err
}

// Alertmanager's transport on a free port, with mutual TLS 1.3. The server selects X25519, as
// gossipod does, instead of Go's more expensive post-quantum default.
func listen(o options, address string) (transport, error) {
	const name = "cluster.test"
	file := func(base string) string { return filepath.Join(o["tls"], base) }
	under, err := alertmanager.NewTLSTransport(context.Background(), slog.New(slog.DiscardHandler),
		prometheus.NewRegistry(), address, 0, &alertmanager.TLSTransportConfig{
			TLSServerConfig: &web.TLSConfig{
				TLSCertPath: file("cert.pem"), TLSKeyPath: file("key.pem"), ClientCAs: file("ca.pem"),
				ClientAuth: "RequireAndVerifyClientCert", MinVersion: tls.VersionTLS13,
				CurvePreferences: []web.Curve{web.Curve(tls.X25519)}},
			TLSClientConfig: &config.TLSConfig{
				CertFile: file("cert.pem"), KeyFile: file("key.pem"), CAFile: file("ca.pem"),
				ServerName: name, MinVersion: tls.VersionTLS13}})
	return pooledTransport{under}, err
}

// Only outbound connections count, because each carries one direction. Alertmanager does not count
// handshakes.
func tlsCounts() (packetConnections, handshakes int64) { return dialed.count.Load(), 0 }
