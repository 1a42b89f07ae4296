/* Joins a group through libcpg, sends now and then, and prints a line for all that it hears:
 *   M node pid length hash      a message
 *   C members / left / joined   a change of the group, each process as node.pid.reason
 *   R ring members              a new ring;  "I" for the one in which it has joined
 *   N ring members / left / joined   the same from libquorum
 * SIGTERM makes it leave the group; it ends when it has heard that. SIGUSR1 sends a message in parts.
 * cpg-record GROUP PAUSE_MS. Build: cc -O2 cpg-record.c -o cpg-record -ldl */
#include <dlfcn.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define OK 1
#define AGREED 2
#define DISPATCH_ALL 2
#define TRACK_CHANGES 2
#define LARGE 2500000

struct name { uint32_t length; char value[128]; };
struct address { uint32_t node, pid, reason; };
struct ring { uint32_t rep; uint64_t seq; };
struct cpg_model { int model; void *deliver, *change, *ring; unsigned flags; };
struct quorum_model { int model; void *quorum, *nodes; };

static volatile sig_atomic_t leaving, large;
static unsigned own;
static int joined, told;
static char last_ring[2048];

static void on_signal(int number) { if (number == SIGTERM) leaving = 1; else large = 1; }

static void deliver(uint64_t h, const struct name *g, uint32_t node, uint32_t pid, unsigned char *m, size_t n)
{
    uint32_t hash = 2166136261u;
    for (size_t i = 0; i < n; i++) hash = (hash ^ m[i]) * 16777619u;
    printf("M %u %u %zu %08x\n", node, pid, n, hash);
}

/* True when this process is among them. */
static int addresses(const char *before, const struct address *a, size_t n)
{
    int found = 0;
    printf("%s", before);
    for (size_t i = 0; i < n; i++) {
        printf(" %u.%u.%u", a[i].node, a[i].pid, a[i].reason);
        found |= a[i].node == own && a[i].pid == (uint32_t)getpid();
    }
    return found;
}

static void change(uint64_t h, const struct name *g, const struct address *m, size_t mn,
                   const struct address *l, size_t ln, const struct address *j, size_t jn)
{
    addresses("C", m, mn);
    int gone = addresses(" /", l, ln);
    joined |= addresses(" /", j, jn);
    printf("\n");
    if (joined && !told && last_ring[0]) told = printf("I %s\n", last_ring);
    if (gone) exit(0);
}

static void nodes(const char *before, const uint32_t *ids, uint32_t n)
{
    printf("%s", before);
    for (uint32_t i = 0; i < n; i++) printf(" %u", ids[i]);
}

/* Corosync may tell the present ring before the join or after it, and twice. */
static void new_ring(uint64_t h, struct ring r, uint32_t n, const uint32_t *ids)
{
    char text[sizeof last_ring];
    int at = sprintf(text, "%u.%lu", r.rep, (unsigned long)r.seq);
    for (uint32_t i = 0; i < n; i++) at += sprintf(text + at, " %u", ids[i]);
    if (joined && strcmp(text, last_ring) != 0) told = printf("%c %s\n", told ? 'R' : 'I', text);
    strcpy(last_ring, text);
}

static void new_nodes(uint64_t h, struct ring r, uint32_t mn, const uint32_t *m, uint32_t jn, const uint32_t *j,
                      uint32_t ln, const uint32_t *l)
{
    printf("N %u.%lu", r.rep, (unsigned long)r.seq);
    nodes("", m, mn);
    nodes(" /", l, ln);
    nodes(" /", j, jn);
    printf("\n");
}

static long now_ms(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

#define CALL(library, name, ...) ((int (*)())dlsym(library, name))(__VA_ARGS__)

int main(int argc, char **argv)
{
    if (argc < 3) return 2;
    signal(SIGTERM, on_signal);
    signal(SIGUSR1, on_signal);
    setvbuf(stdout, 0, _IOLBF, 0);
    void *cpg = dlopen("libcpg.so.4", RTLD_NOW), *quorum = dlopen("libquorum.so.5", RTLD_NOW);
    if (cpg == NULL || quorum == NULL) return 3;
    struct cpg_model cpg_model = { 1, deliver, change, new_ring, 1 };
    struct quorum_model quorum_model = { 1, NULL, new_nodes };
    /* With its final zero, as DLM names its groups. */
    struct name group = { strlen(argv[1]) + 1 };
    strncpy(group.value, argv[1], sizeof group.value - 1);
    uint64_t c, q;
    uint32_t type;
    struct pollfd fds[2] = { { 0, POLLIN }, { 0, POLLIN } };
    if (CALL(cpg, "cpg_model_initialize", &c, 1, &cpg_model, NULL) != OK) return 4;
    if (CALL(quorum, "quorum_model_initialize", &q, 1, &quorum_model, &type, NULL) != OK) return 4;
    CALL(cpg, "cpg_local_get", c, &own);
    CALL(cpg, "cpg_fd_get", c, &fds[0].fd);
    CALL(quorum, "quorum_fd_get", q, &fds[1].fd);
    if (CALL(quorum, "quorum_trackstart", q, TRACK_CHANGES) != OK) return 4;
    if (CALL(cpg, "cpg_join", c, &group) != OK) return 4;
    static unsigned char buffer[LARGE];
    long pause = atol(argv[2]), next = 0;
    srand(getpid());
    for (int left = 0;;) {
        if (leaving && !left) left = CALL(cpg, "cpg_leave", c, &group) == OK;
        else if (!left && pause > 0 && now_ms() >= next) {
            size_t n = large ? LARGE : 8 + rand() % (rand() % 20 == 0 ? 100000 : 200);
            for (size_t i = 0; i < n; i += 1 + i / 8) buffer[i] = rand();
            struct iovec v = { buffer, n };
            large = 0;
            CALL(cpg, "cpg_mcast_joined", c, AGREED, &v, 1);
            next = now_ms() + pause;
        }
        if (poll(fds, 2, pause > 0 ? pause : 1000) <= 0) continue;
        if (CALL(cpg, "cpg_dispatch", c, DISPATCH_ALL) != OK) return 5;
        if (CALL(quorum, "quorum_dispatch", q, DISPATCH_ALL) != OK) return 5;
    }
}
