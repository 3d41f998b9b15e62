// ioredis, node-redis, a job queue and a subscriber. report.py describes the output.
import { setTimeout as sleep } from "node:timers/promises";
import { Queue, Worker } from "bullmq";
import { Redis } from "ioredis";
import { createClient } from "redis";

const address = { host: process.argv[2], port: Number(process.argv[3]) };
const ignore = (): void => {};
const ioredis = (): Redis => new Redis(address).on("error", ignore);

function record(name: string, start: number, result: unknown): void {
  console.log([name, start, Date.now(), String(result).replace(/\s/g, " ")].join("\t"));
}

async function count(name: string, next: (key: string) => Promise<unknown>): Promise<never> {
  for (;;) {
    record(name, Date.now(), await next(`bench:${name}`).catch(String));
    await sleep(Number(process.env.PAUSE_MS));
  }
}

async function retry<T>(command: () => Promise<T>, left = 80): Promise<T> {
  try {
    return await command();
  } catch (error) {
    if (left === 0) throw error;
    await sleep(250);
    return retry(command, left - 1);
  }
}

const plain = ioredis();
void count("ioredis", (key) => plain.incr(key));

// Without a listener for errors, a closed connection ends the process.
const nodeRedis = await createClient({ socket: address }).on("error", ignore).connect();
void count("node-redis", (key) => nodeRedis.incr(key));
void count("node-redis, retries", (key) => retry(() => nodeRedis.incr(key)));

const queue = new Queue<number>(`bench-${Date.now()}`, { connection: address }).on("error", ignore);
new Worker<number>(queue.name, async (job) => record("BullMQ worker", job.timestamp, job.id), { connection: address }).on("error", ignore);
void count("BullMQ producer", async () => (await queue.add("job", 0, { removeOnComplete: true })).id);

const subscriber = ioredis().on("message", (_: string, number: string) => record("ioredis subscriber", Date.now(), number));
await subscriber.subscribe("bench");
const publisher = ioredis();
const publish = "local n = redis.call('incr', KEYS[1]); redis.call('publish', 'bench', n); return n";
void count("ioredis publisher", (key) => publisher.eval(publish, 1, key));
