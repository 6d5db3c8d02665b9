// Prints what Go leaves to chance, and then panics.
package main

func main() {
	done := make(chan int)
	for key := range map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true, 6: true} {
		go func(key int) { done <- key }(key)
	}
	for i := 0; i < 6; i++ {
		println(<-done)
	}
	var missing *int
	println(*missing)
}
