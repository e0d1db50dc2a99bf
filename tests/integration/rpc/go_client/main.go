// Sends every request of hashicorp/serf's RPC client to the agent "a", which joins "b".
//
//	go_client RPC_OF_A ADDRESS_OF_B KEY NEW_KEY
package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/hashicorp/serf/client"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func expect(got any, want string) {
	if fmt.Sprint(got) != want {
		panic(fmt.Sprintf("got %v, want %s", got, want))
	}
}

func members(c *client.RPCClient, seed string) {
	expect(must(c.Join([]string{seed}, false)), "1")
	expect(len(must(c.Members())), "2")
	check(c.UpdateTags(map[string]string{"role": "web"}, []string{"foo"}))
	found := must(c.MembersFiltered(map[string]string{"role": "w.*"}, "alive", ""))
	expect([]any{len(found), found[0].Name, found[0].Addr, found[0].Tags},
		"[1 a 127.0.0.1 map[role:web]]")
	check(c.ForceLeave("nobody"))
	check(c.ForceLeavePrune("nobody"))
	expect(must(c.Stats())["agent"], "map[name:a]")
	expect(len(must(c.GetCoordinate("a")).Vec), "8")
	expect(must(c.GetCoordinate("nobody")), "<nil>")
}

// Serf's client closes its connection if a record arrives after Stop. So the monitor that is
// stopped has no records, and the one that has records runs until the process exits.
func monitors(c *client.RPCClient) {
	check(c.Stop(must(c.Monitor("ERR", make(chan string, 1024)))))
	lines := make(chan string, 1024)
	must(c.Monitor("INFO", lines))
	for !strings.Contains(<-lines, "Accepted client") {
	}
}

func streams(c *client.RPCClient) {
	events := make(chan map[string]any, 16)
	stream := must(c.Stream("user,query", events))
	check(c.UserEvent("deploy", []byte{1, 2}, false))
	expect(<-events, "map[Coalesce:false Event:user LTime:1 Name:deploy Payload:[1 2]]")

	acks, responses := make(chan string, 16), make(chan client.NodeResponse, 16)
	check(c.Query(&client.QueryParam{Name: "load", FilterNodes: []string{"a"}, RequestAck: true,
		Timeout: time.Hour, AckCh: acks, RespCh: responses}))
	check(c.Respond(uint64((<-events)["ID"].(int64)), []byte{3}))
	expect(<-acks, "a")
	expect(<-responses, "{a [3]}")
	check(c.Stop(stream))
}

func keys(c *client.RPCClient, old, next string) {
	must(c.InstallKey(next))
	must(c.UseKey(next))
	messages, err := c.RemoveKey(next)
	expect([]any{len(messages), err}, "[2 2/2 nodes reported failure]")
	must(c.RemoveKey(old))
	counts, nodes, _, err := c.ListKeys()
	expect([]any{counts, nodes, err}, "[map["+next+":2] 2 <nil>]")
}

func main() {
	_, err := must(client.NewRPCClient(os.Args[1])).Members()
	expect(err, "Authentication required")
	config := &client.Config{Addr: os.Args[1], AuthKey: "secret"}
	c := must(client.ClientFromConfig(config))
	members(c, os.Args[2])
	monitors(must(client.ClientFromConfig(config)))
	streams(c)
	keys(c, os.Args[3], os.Args[4])
	check(c.Leave())
}
