<?php

// phpredis: clients.php php[+] HOST PORT. With "+", the code retries. report.py describes the output.

declare(strict_types=1);

[, $name, $host, $port] = $argv;
$redis = null;
$now = fn (): int => (int) (microtime(true) * 1000);

$increment = function (int $retries) use (&$redis, $name, $host, $port): string {
    while (true) {
        try {
            if ($redis === null) {
                $redis = new Redis();
                $redis->connect($host, (int) $port);
            }
            return var_export($redis->incr("bench:$name"), true);
        } catch (RedisException $error) {
            $redis = null;
            if ($retries-- === 0) {
                return "RedisException: {$error->getMessage()}";
            }
            usleep(250_000);
        }
    }
};

while (true) {
    $start = $now();
    $result = $increment(str_ends_with($name, '+') ? 80 : 0);
    echo "$name\t$start\t{$now()}\t$result\n";
    usleep(1000 * (int) getenv('PAUSE_MS'));
}
