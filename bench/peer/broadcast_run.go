package main

import (
	"math"
	"sync"
	"sync/atomic"
	"time"
)

// The same phases as in bench/ours/broadcast_run.cc. memberlist's queue has no limit, so it accepts
// every broadcast.
type broadcastRun struct {
	options                        options
	nodes, senders, bytes, offered int
	rate, seconds                  float64
	accepted                       atomic.Int64
	ledger                         *ledger
	cluster                        cluster
	figures                        figures
}

// Like Serf's events, it replaces no other broadcast, which saves a scan of the queue.
type uniqueBroadcast struct{ userBroadcast }

func (uniqueBroadcast) UniqueBroadcast() {}

func runBroadcast(o options) {
	r := &broadcastRun{options: o, nodes: o.count("nodes", 10), bytes: o.count("bytes", 100),
		rate: o.number("rate", 2000), seconds: o.number("seconds", 60), figures: figures{},
		cluster: cluster{options: o, killed: map[int]bool{}}}
	r.senders, r.offered = o.count("senders", r.nodes), int(r.rate*r.seconds)
	if r.nodes < 2 || r.senders < 1 || r.senders > r.nodes || r.bytes < headerBytes || r.rate <= 0 || r.offered < 1 {
		r.figures.giveUp("invalid --nodes, --senders, --bytes, --rate or --seconds")
	}
	r.ledger = newLedger(r.nodes, r.senders, r.offered)
	r.cluster.watch.ledger = r.ledger
	r.start()
	r.sustain()
	if o.count("kill", 0) > 0 {
		r.crash()
	}
	r.ledger.mutex.Lock()
	r.figures["false_positives"] = r.ledger.falsePositives
	r.figures.print()
}

// Polls, with the ledger locked, until the condition holds or the time is up.
func (r *broadcastRun) poll(timeout time.Duration, condition func() bool) {
	for deadline := time.Now().Add(timeout); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		r.ledger.mutex.Lock()
		done := condition()
		r.ledger.mutex.Unlock()
		if done {
			return
		}
	}
}

func (r *broadcastRun) start() {
	for range r.nodes {
		r.cluster.startNode()
	}
	// The second join fetches the complete member list, which gossip may not deliver under loss.
	for range 2 {
		if joins := r.cluster.join(1, r.nodes, 1); joins.failed > 0 {
			r.figures.giveUp("%s", joins.why)
		}
	}
	if !r.cluster.waitForAllToSeeAll() {
		r.figures.giveUp("did not converge")
	}
	if !r.cluster.waitUntilAllIsTold() {
		r.figures.giveUp("a gossip queue never drained")
	}
	time.Sleep(r.options.seconds("idle", 1))
}

// Offers the broadcasts from number `first`, which is a multiple of the number of senders, until
// the returned function is called.
func (r *broadcastRun) offer(first, count int) func() {
	var stop atomic.Bool
	var group sync.WaitGroup
	begin := time.Now()
	for sender := range r.senders {
		group.Go(func() {
			for next := sender; next < count && !stop.Load(); {
				early := time.Duration(float64(next)/r.rate*1e9) - time.Since(begin)
				if early > 0 {
					time.Sleep(min(max(early, time.Millisecond), 100*time.Millisecond))
					continue
				}
				data := r.ledger.payload(r.bytes, first+next)
				r.cluster.ears[sender].queue.QueueBroadcast(uniqueBroadcast{data})
				r.accepted.Add(1)
				next += r.senders
			}
		})
	}
	return func() {
		stop.Store(true)
		group.Wait()
	}
}

func (r *broadcastRun) sustain() {
	before, cpu := trafficNow(), processorSeconds()
	stop := r.offer(0, r.offered)
	r.poll(r.options.seconds("seconds", 60)+250*time.Millisecond,
		func() bool { return int(r.accepted.Load()) == r.offered })
	stop()
	l, f, accepted := r.ledger, r.figures, int(r.accepted.Load())
	expected := accepted * (r.nodes - 1)
	r.poll(r.options.seconds("drain", 3), func() bool { return l.deliveries >= expected })
	time.Sleep(r.options.seconds("idle", 1))

	l.mutex.Lock()
	defer l.mutex.Unlock()
	spent := trafficNow().minus(before)
	f["accepted_per_s"] = float64(accepted) / r.seconds
	f["complete_per_s"] = float64(l.complete) / r.seconds
	f["missed"] = expected - l.deliveries
	f["cpu_cores"] = (processorSeconds() - cpu) / r.seconds
	f["peak_mib"] = peakKiB() / 1024
	f["packets_per_s"] = spent.packets / r.seconds
	f["stream_bytes"] = spent.streamBytes
	if l.deliveries == 0 {
		return
	}
	f["delivered_percent"] = 100 * float64(l.deliveries) / float64(expected)
	f["latency_ms_p50"], f["latency_ms_p99"] = l.latencyMs(0.5), l.latencyMs(0.99)
	f["bytes_per_byte"] = (spent.packetBytes + spent.streamBytes) / float64(l.deliveries*r.bytes)
}

func (r *broadcastRun) crash() {
	stop := r.offer((r.offered/r.senders+1)*r.senders, math.MaxInt32)
	time.Sleep(r.options.seconds("idle", 1))
	l, victim := r.ledger, r.nodes-1
	l.mutex.Lock()
	l.crashed, l.crashTime = nameOf(victim), time.Now()
	l.mutex.Unlock()
	r.cluster.kill(victim)
	r.poll(r.options.patience(), func() bool { return len(l.detections) >= r.nodes-1 })
	stop()

	l.mutex.Lock()
	defer l.mutex.Unlock()
	if len(l.detections) < r.nodes-1 {
		r.figures["false_positives"] = l.falsePositives
		r.figures.giveUp("only %d members detected a crash", len(l.detections))
	}
	last := 0.0
	for _, delay := range l.detections {
		last = max(last, delay)
	}
	r.figures["kill_all_s"] = last
}
