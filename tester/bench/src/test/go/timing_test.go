// Porcupine's side of `make model-bench`. It is compiled into Porcupine's own tests, so that it
// uses their parsers and models.
package porcupine

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"
)

// Reads paths from standard input. For each history, prints the verdict, the elapsed nanoseconds
// and the CPU nanoseconds.
func TestTiming(t *testing.T) {
	parsed := map[string][]Event{}
	for paths := bufio.NewScanner(os.Stdin); paths.Scan(); {
		path := paths.Text()
		model, parse := kvModel, parseKvLog
		if strings.HasSuffix(path, ".log") {
			model, parse = etcdModel, parseJepsenLog
		}
		if parsed[path] == nil {
			parsed[path] = parse(path)
		}
		startCpu, start := cpuNanos(t), time.Now()
		isLegal := CheckEvents(model, parsed[path])
		fmt.Println(isLegal, time.Since(start).Nanoseconds(), cpuNanos(t)-startCpu)
	}
}

func cpuNanos(t *testing.T) int64 {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		t.Fatal(err)
	}
	return usage.Utime.Nano() + usage.Stime.Nano()
}
