"""client.py ADDRESS PORT FILE: asks http://ADDRESS:PORT/ twenty times a second, for at most four hours. Writes the time of each answer "200" to FILE."""
import asyncio, sys, time

async def ask(out):
    writer = None
    try:
        async with asyncio.timeout(0.9):
            reader, writer = await asyncio.open_connection(sys.argv[1], sys.argv[2])
            writer.write(b"GET / HTTP/1.0\r\n\r\n")
            if b" 200" in await reader.readline():
                print(f"{time.time():.3f}", file=out, flush=True)
    except OSError:
        pass
    if writer:
        writer.close()

async def main():
    out = open(sys.argv[3], "a")
    async with asyncio.TaskGroup() as group:
        for _ in range(288000):
            group.create_task(ask(out))
            await asyncio.sleep(0.05)

asyncio.run(main())
