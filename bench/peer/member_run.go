package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
	"unsafe"

	"github.com/hashicorp/memberlist"
)

// time.Time hides its monotonic reading, which other processes must be able to compare.
func monotonicNanoseconds() int64 {
	const clockMonotonic = 1
	var now syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, clockMonotonic, uintptr(unsafe.Pointer(&now)), 0)
	return now.Nano()
}

// When the node saw each metadata text, and the death of each member.
type sightings struct {
	mutex  sync.Mutex
	times  map[string]int64
	deaths int
}

func (s *sightings) NotifyJoin(*memberlist.Node) {}

func (s *sightings) NotifyUpdate(node *memberlist.Node) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if _, known := s.times[string(node.Meta)]; !known {
		s.times[string(node.Meta)] = monotonicNanoseconds()
	}
}

func (s *sightings) NotifyLeave(node *memberlist.Node) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.times[node.Name] = monotonicNanoseconds()
	s.deaths++
}

func (s *sightings) read(text string) (seenAt int64, deaths int) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.times[text], s.deaths
}

// One node in a process of its own. bench/ours/member_run.cc describes the commands.
func runMember(o options) {
	f, e, seen := figures{}, newEar(&watch{}, 0), &sightings{times: map[string]int64{}}
	config := o.config(o["name"])
	config.Events = seen
	node, err := start(o, config, e)
	if err != nil {
		f.giveUp("%v", err)
	}
	fmt.Println(node.LocalNode().Address())
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		command, text, _ := strings.Cut(lines.Text(), " ")
		seenAt, deaths := seen.read(text)
		switch command {
		case "join":
			if _, err := node.Join([]string{text}); err != nil {
				f.giveUp("%v", err)
			}
			fmt.Println("ok")
		case "update":
			begin := monotonicNanoseconds()
			if err := e.setMetadata(text, o.patience()); err != nil {
				f.giveUp("%v", err)
			}
			fmt.Println(begin)
		case "seen":
			fmt.Println(seenAt)
		case "status":
			connections, handshakes := tlsCounts()
			fmt.Println(node.NumMembers(), deaths, sent.packets.Load(),
				sent.packetBytes.Load()+sent.streamBytes.Load(), connections, handshakes)
		default:
			f.giveUp("no such command: %s", command)
		}
	}
}
