package main

import (
	"encoding/binary"
	"math"
	"sync"
	"time"
)

const (
	headerBytes = 16 // the number of a broadcast and the time of sending
	bucketsPerE = 51 // bucket b ends at exp((b + 1) / 51) microseconds
)

// Which member received which broadcast of a sustained load, and how late: see bench/ours/ledger.h.
// It is also the duplicate filter, which memberlist leaves to its users.
type ledger struct {
	nodes, senders int
	epoch          time.Time

	mutex          sync.Mutex
	received       []uint64 // one bit for each broadcast and member
	receivers      []uint16 // by broadcast, for those that are counted
	latencies      [1024]int
	deliveries     int
	complete       int
	falsePositives int
	crashed        string
	crashTime      time.Time
	detections     map[int]float64
}

func newLedger(nodes, senders, counted int) *ledger {
	return &ledger{nodes: nodes, senders: senders, epoch: time.Now(),
		receivers: make([]uint16, counted), detections: map[int]float64{}}
}

func (l *ledger) payload(size, id int) []byte {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	data := make([]byte, size)
	state := uint64(id+1) * 0x9e3779b97f4a7c15
	for i := headerBytes; i < size; i++ {
		state = state*6364136223846793005 + 1442695040888963407
		data[i] = alphabet[state>>58]
	}
	binary.LittleEndian.PutUint64(data, uint64(id))
	binary.LittleEndian.PutUint64(data[8:], uint64(time.Since(l.epoch).Microseconds()))
	return data
}

// Records a message, and reports whether it is new to the node.
func (l *ledger) onMessage(node int, data []byte) bool {
	id := int(binary.LittleEndian.Uint64(data))
	if id%l.senders == node {
		return false
	}
	micros := time.Since(l.epoch).Microseconds() - int64(binary.LittleEndian.Uint64(data[8:]))
	bucket := int(math.Log(float64(max(micros, 1))) * bucketsPerE)
	word, bit := (id*l.nodes+node)/64, uint64(1)<<((id*l.nodes+node)%64)

	l.mutex.Lock()
	defer l.mutex.Unlock()
	for len(l.received) <= word {
		l.received = append(l.received, 0)
	}
	if l.received[word]&bit != 0 {
		return false
	}
	l.received[word] |= bit
	if id < len(l.receivers) {
		l.deliveries++
		l.receivers[id]++
		if int(l.receivers[id]) == l.nodes-1 {
			l.complete++
		}
		l.latencies[min(bucket, len(l.latencies)-1)]++
	}
	return true
}

func (l *ledger) onDead(node int, member string) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.crashed == nameOf(node) {
		return // a probe that was under way at the shutdown
	}
	if member != l.crashed {
		l.falsePositives++
	} else if _, known := l.detections[node]; !known {
		l.detections[node] = time.Since(l.crashTime).Seconds()
	}
}

// The caller holds the mutex.
func (l *ledger) latencyMs(share float64) float64 {
	buckets := 0
	for sum := 0; float64(sum) < share*float64(l.deliveries); buckets++ {
		sum += l.latencies[buckets]
	}
	return math.Exp(float64(buckets)/bucketsPerE) / 1000
}
