// SPDX-License-Identifier: Apache-2.0

// Polling measures what processes with a cached data key cost a development cluster on this machine.
//
//	polling DEV-DIRECTORY [CLIENTS [PROCESSES]]
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	quorumkeep "quorumkeep.io/quorumkeep.git/client/go"
	pb "quorumkeep.io/quorumkeep.git/client/go/quorumkeepv1"
)

func main() {
	if os.Args[1] == "--worker" {
		work(os.Args[2])
		return
	}
	client := must(quorumkeep.FromEnvironment())
	defer client.Close()
	count := 1000
	if len(os.Args) > 2 {
		count = must(strconv.Atoi(os.Args[2]))
	}
	processes := count
	if len(os.Args) > 3 {
		processes = must(strconv.Atoi(os.Args[3]))
	}
	b := &bench{nodes: findNodes(os.Args[1]), outcomes: map[string]int{}}
	key := must(pb.NewKeyServiceClient(client).CreateKey(context.Background(), &pb.CreateKeyRequest{
		Parent: "namespaces/go-bench", KeyId: rand.Text(), Algorithm: pb.KeyAlgorithm_KEY_ALGORITHM_AES_256,
	})).Key.Name
	fmt.Printf("%d clients in %d processes, which share the CPUs with the nodes. While polling, each encrypts once a second.\n", count, processes)
	wait := func(seconds time.Duration) func() { return func() { time.Sleep(seconds * time.Second) } }
	b.phase("baseline", wait(10))
	b.phase("starting", func() {
		for i := range count {
			if i < processes {
				b.startWorker(key)
			}
			must(fmt.Fprintln(b.inputs[i%processes], "add"))
			time.Sleep(90 * time.Second / time.Duration(count))
		}
	})
	b.phase("warming up", wait(30))
	b.phase("polling", wait(15))
	b.toggle()
	b.phase("falling idle", wait(20))
	b.phase("idle", wait(10))
	b.toggle()
	b.phase("all resuming", wait(11))
	for _, input := range b.inputs {
		input.Close()
	}
	b.workers.Wait()
}

// work prints the outcome of each call. The line "add" starts a client with its own connections and cache.
// Any other line pauses or resumes all of them, and the end of the input ends them.
func work(key string) {
	var active atomic.Bool
	active.Store(true)
	call := func(envelope *quorumkeep.Envelope) {
		for range time.Tick(time.Second) {
			if active.Load() {
				_, err := envelope.Encrypt(context.Background(), make([]byte, 64), nil)
				if e, failed := errors.AsType[*quorumkeep.Error](err); failed {
					fmt.Println(e.Reason)
				} else {
					fmt.Println("OK")
				}
			}
		}
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if lines.Text() == "add" {
			go call(must(must(quorumkeep.FromEnvironment()).Envelope(key)))
		} else {
			active.Store(!active.Load())
		}
	}
}

type bench struct {
	nodes   []node
	pids    []string
	inputs  []io.WriteCloser
	workers sync.WaitGroup

	mu       sync.Mutex
	outcomes map[string]int
}

func (b *bench) startWorker(key string) {
	worker := exec.Command(must(os.Executable()), "--worker", key)
	worker.Stderr, worker.Env = os.Stderr, append(os.Environ(), "GOMAXPROCS=1")
	input, output := must(worker.StdinPipe()), must(worker.StdoutPipe())
	if err := worker.Start(); err != nil {
		log.Fatal(err)
	}
	b.pids, b.inputs = append(b.pids, strconv.Itoa(worker.Process.Pid)), append(b.inputs, input)
	b.workers.Go(func() {
		for lines := bufio.NewScanner(output); lines.Scan(); {
			b.mu.Lock()
			b.outcomes[lines.Text()]++
			b.mu.Unlock()
		}
		if err := worker.Wait(); err != nil {
			log.Fatal("a worker failed: ", err)
		}
	})
}

func (b *bench) toggle() {
	for _, input := range b.inputs {
		must(fmt.Fprintln(input))
	}
}

func (b *bench) phase(name string, run func()) {
	start, cpu := time.Now(), cpuSeconds(b.pids...)
	var samples []sample
	for _, n := range b.nodes {
		samples = append(samples, n.sample())
	}
	run()
	var lines strings.Builder
	for i, n := range b.nodes {
		fmt.Fprintf(&lines, "  %s: %s\n", n.name, n.sample().since(samples[i]))
	}
	seconds := time.Since(start).Seconds()
	cores := (cpuSeconds(b.pids...) - cpu) / seconds
	b.mu.Lock()
	defer b.mu.Unlock()
	fmt.Printf("%s, %.0f s: the clients use %.2f cores; calls: %v\n%s", name, seconds, cores, b.outcomes, lines.String())
	clear(b.outcomes)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
