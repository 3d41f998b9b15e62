// go-redis. report.py describes the output.
package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

func count(name string, options *redis.Options) {
	options.Addr = net.JoinHostPort(os.Args[1], os.Args[2])
	client := redis.NewClient(options)
	pause, err := time.ParseDuration(os.Getenv("PAUSE_MS") + "ms")
	if err != nil {
		panic(err)
	}
	for {
		start := time.Now().UnixMilli()
		number, err := client.Incr(context.Background(), "bench:"+name).Result()
		result := fmt.Sprint(number)
		if err != nil {
			result = fmt.Sprintf("%q", err)
		}
		fmt.Printf("%s\t%d\t%d\t%s\n", name, start, time.Now().UnixMilli(), result)
		time.Sleep(pause)
	}
}

func main() {
	go count("go-redis", &redis.Options{})
	count("go-redis, retries", &redis.Options{MaxRetries: 30, MaxRetryBackoff: time.Second})
}
