import { keepHeapSmall } from "./garbage.ts";

type Reply<Result> = { result: Result } | { error: string };

/**
 * A worker that does jobs in turn, so that whatever they wait for holds up nobody else. It is started
 * with the first job, and again should it die. The caller bounds how many jobs wait.
 */
export class Thread<Job, Result> {
  readonly #open: () => Worker;
  readonly #waiting: PromiseWithResolvers<Result>[] = [];
  #worker: Worker | null = null;

  constructor(open: () => Worker) {
    this.#open = open;
  }

  run(job: Job): Promise<Result> {
    const reply = Promise.withResolvers<Result>();
    this.#waiting.push(reply);
    this.#worker ??= this.#start();
    this.#worker.postMessage(job);
    return reply.promise;
  }

  #start(): Worker {
    const worker = this.#open();
    worker.onmessage = ({ data }: MessageEvent<Reply<Result>>) => {
      const reply = this.#waiting.shift();
      if ("error" in data) reply?.reject(new Error(data.error));
      else reply?.resolve(data.result);
    };
    worker.onerror = ({ message }) => {
      worker.terminate();
      this.#worker = null;
      for (const reply of this.#waiting.splice(0)) reply.reject(new Error(message));
    };
    return worker;
  }
}

declare const self: Worker;

/** The worker's side of a {@link Thread}. */
export function serveJobs<Job, Result>(work: (job: Job) => Result): void {
  keepHeapSmall();
  self.onmessage = ({ data }: MessageEvent<Job>) => {
    try {
      self.postMessage({ result: work(data) });
    } catch (error) {
      self.postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  };
}
