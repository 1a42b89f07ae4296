import { z } from "zod";
import { Change, Id, Overview } from "../../../reports/status/mod.ts";
import type { Feed } from "../requests/feed.ts";
import type { WebRequest } from "../requests/request.ts";
import { Endpoint } from "./endpoint.ts";

/** A node that loses its power closes no connection: clients know it by the silence. */
const ALIVE_MS = 5_000;
const ALIVE = "event: alive\ndata: {}\n\n";

export const events = new Endpoint("GET", {
  name: "followEvents",
  summary: "Server-sent events: state (a Cluster), then each change (a Change), or alive after 5 s",
  right: "read",
  input: z.object({ after: Id.optional().describe("Resume after the event with this id") }),
  headers: z.object({
    "Last-Event-ID": z.string().optional().describe("The same as a header; it takes precedence"),
  }),
  output: z.union([Overview, Change]),
  type: "text/event-stream",
  async handle(request, { after = "" }) {
    const { req } = request.context;
    const feed = request.feeds.of(request.who);
    await feed.overview();
    // Nobody would read the body of a HEAD, or end it.
    const body =
      req.raw.method === "HEAD"
        ? null
        : stream(request, feed, req.header("last-event-id") ?? after);
    return new Response(body, {
      headers: { "content-type": "text/event-stream", "x-accel-buffering": "no" },
    });
  },
});

/** Nothing is queued for a slow reader: it has only its place in the feed. */
function stream(request: WebRequest, feed: Feed, after: string): ReadableStream<Uint8Array> {
  let place = after;
  let news = Promise.withResolvers<void>();
  const wake = (): void => news.resolve();
  const cancel = (): void => void feed.watchers.delete(wake);
  request.feeds.watch(feed, wake);
  wake();
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    const timer = setTimeout(wake, ALIVE_MS);
    await news.promise;
    clearTimeout(timer);
    const allowed = (await request.stillValid()) && request.may("read");
    if (!feed.watchers.has(wake)) return;
    // Asking for the feed also keeps it alive.
    if (!allowed || request.feeds.of(request.who) !== feed) {
      cancel();
      return controller.close();
    }
    news = Promise.withResolvers<void>();
    controller.enqueue(Buffer.from(feed.since(place) || ALIVE));
    place = feed.lastId;
  };
  return new ReadableStream({ pull, cancel }, { highWaterMark: 0 });
}
