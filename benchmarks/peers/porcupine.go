// Checks histories of one register with Porcupine, and prints each verdict. A file is EDN with
// one event a line, or Jepsen's log. As in Knossos and Ordeal, failed operations are left out, and
// so are reads without an answer.
package main

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"
)

type operation struct {
	f, outcome   string
	value, other int
}

var line = regexp.MustCompile(
	`(?:process |- )(\d+)(?:, :type)?\s+:(\w+)(?:, :f)?\s+:(\w+)(?:,.* :value)?\s+\[?([\w:]+) ?(\w*)`)

const nothing = -1

func number(text string) int {
	if value, err := strconv.Atoi(text); err == nil {
		return value
	}
	return nothing
}

var register = porcupine.Model{
	Init: func() any { return nothing },
	Hash: func(state any) uint64 { return uint64(state.(int)) },
	Step: func(state, input, _ any) (bool, any) {
		op := input.(*operation)
		switch {
		case op.f == "read":
			return state == op.value, state
		case op.f != "cas":
			return true, op.value
		case state == op.value:
			return true, op.other
		}
		return op.outcome != "ok", state
	},
}

func read(file string) (history []porcupine.Operation) {
	text, err := os.ReadFile(file)
	if err != nil {
		panic(err)
	}
	lines := strings.Split(string(text), "\n")
	var all []*porcupine.Operation
	open := map[string]*porcupine.Operation{}
	for at, each := range lines {
		part := line.FindStringSubmatch(each)
		if part == nil {
			continue
		}
		if part[2] == "invoke" {
			op := &operation{part[3], "info", number(part[4]), number(part[5])}
			open[part[1]] = &porcupine.Operation{Input: op, Call: int64(at), Return: int64(len(lines))}
			all = append(all, open[part[1]])
			continue
		}
		op := open[part[1]].Input.(*operation)
		op.outcome = part[2]
		if op.outcome == "ok" {
			open[part[1]].Return = int64(at)
			if op.f == "read" {
				op.value = number(part[4])
			}
		}
	}
	for _, each := range all {
		if op := each.Input.(*operation); op.outcome == "ok" || op.outcome == "info" && op.f != "read" {
			history = append(history, *each)
		}
	}
	return history
}

func main() {
	for _, file := range os.Args[1:] {
		if porcupine.CheckOperations(register, read(file)) {
			fmt.Println(file + ": valid")
		} else {
			fmt.Println(file + ": invalid")
		}
	}
}
