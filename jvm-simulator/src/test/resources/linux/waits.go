// Its goroutines get their turns only if the runtime's monitor thread steps in.
package main

import (
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
)

func during(name string, work func(ran *int32)) {
	time.Sleep(100 * time.Millisecond)
	var ran int32
	begin := time.Now()
	go func() {
		fmt.Println(name, time.Since(begin) < 100*time.Millisecond)
		atomic.StoreInt32(&ran, 1)
	}()
	work(&ran)
}

func main() {
	runtime.GOMAXPROCS(1)
	file, _ := os.Create("file")
	during("fsync", func(*int32) { file.Sync() })
	during("sleep", func(*int32) { syscall.Nanosleep(&syscall.Timespec{Sec: 1}, nil) })
	during("spin", func(ran *int32) {
		for atomic.LoadInt32(ran) == 0 {
		}
	})
}
